import { mkdir, rm, writeFile } from 'node:fs/promises';
import { rackJsonSchema } from '../rack/file/rack-json-schema.ts';
import { bundle } from './bundle.ts';

/** `npm run bundle` writes the generated files of the npm package: the program and the rack file's JSON Schema. */
await rm('dist/lib', { recursive: true, force: true });
await bundle('dist/lib');
await mkdir('dist/schema', { recursive: true });
await writeFile('dist/schema/rack.schema.json', `${JSON.stringify(rackJsonSchema(), undefined, 2)}\n`);
