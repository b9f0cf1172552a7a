import { fieldsInBlock, unquoted } from '../chart/template-text.ts';
import { byRole, forEachUser, userName, userSecretName } from './service-users.ts';

const grants = byRole({
  admin: ['GRANT ALL ON *.*'],
  readwrite: ['GRANT SHOW, SELECT, dictGet, INSERT, ALTER UPDATE, ALTER DELETE ON *.*'],
  readonly: ['GRANT SHOW, SELECT, dictGet ON *.*'],
});

/** Entries for `configuration.users` of a ClickHouseInstallation. */
export const clickhouseUsers = (name: string): object =>
  fieldsInBlock(forEachUser, {
    [`${userName}/password`]: { valueFrom: { secretKeyRef: { name: userSecretName(name), key: 'password' } } },
    [`${userName}/networks/ip`]: '::/0',
    [`${userName}/grants/query`]: unquoted(grants),
  });
