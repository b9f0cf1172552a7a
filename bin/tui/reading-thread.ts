import { serveThread } from '../adapters/host/open-thread.ts';
import { nodeWorld } from '../node-world.ts';
import { type ReadRequest, readPart } from './data-sources.ts';

// Entry point of the worker thread in which the TUI reads rack data.
serveThread((question: ReadRequest) => readPart(question, nodeWorld));
