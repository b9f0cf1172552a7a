import { setRequestTimeout } from '../../core/values/timeout-scale.ts';
import { serveThread } from '../adapters/host/open-thread.ts';
import { nodeWorld } from '../node-world.ts';
import { timeoutFromEnvironment } from '../session/timeout-option.ts';
import { type ReadRequest, readPart } from './data-sources.ts';

// Entry point of the worker thread in which the TUI reads rack data.
setRequestTimeout(timeoutFromEnvironment(nodeWorld.env));
serveThread((question: ReadRequest) => readPart(question, nodeWorld));
