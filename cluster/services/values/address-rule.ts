import { listRule } from './list-rule.ts';
import { matching, type ValueRule } from './value-rule.ts';

const label = '[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?';
const hostForm = `${label}(\\.${label})*`;
const portForm = /([1-9]\d{0,3}|[1-5]\d{4}|6[0-4]\d{3}|65[0-4]\d\d|655[0-2]\d|6553[0-5])/.source;

export const port = (standard: string): ValueRule => ({
  standard: () => standard,
  allowed: () => 'a port from 1 to 65535',
  schema: () => ({ type: 'integer', minimum: 1, maximum: 65_535 }),
});

/** A DNS name or an IPv4 address. */
export const host = (allowed: string): ValueRule => ({
  allowed: () => allowed,
  schema: () => ({ type: 'string', pattern: `^${hostForm}$`, maxLength: 253 }),
});

export const targets = matching(
  new RegExp(`^${hostForm}:${portForm}(,${hostForm}:${portForm})*$`),
  'a comma-separated list of HOST:PORT, such as 203.0.113.7:443,203.0.113.8:443',
);

/** TCP ports. YAML reads a single one as a number. */
export const portList: ValueRule = {
  ...listRule(portForm, 'different TCP ports, such as 22,443'),
  schema: () => ({
    type: ['string', 'integer'],
    pattern: `^(none|${portForm}(,${portForm})*)$`,
    minimum: 1,
    maximum: 65_535,
  }),
};

export const webServer = matching(
  new RegExp(`^https?://${hostForm}(:${portForm})?$`),
  'an HTTP or HTTPS URL without a path, such as https://www.example.org',
);
