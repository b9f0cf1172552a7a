import { resolve } from 'node:path';
import { listNames } from './list-names.ts';

// Prints the names of a checkout whose dependencies are installed, in the format of released-names.txt.
console.log((await listNames(resolve(process.argv[2] ?? '.'))).join('\n'));
