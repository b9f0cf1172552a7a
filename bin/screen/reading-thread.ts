import { serveThread } from '../adapters/host/open-thread.ts';
import { nodeWorld } from '../node-world.ts';
import { type Question, readPart } from './rack-readings.ts';

// The program of the thread in which the screen reads its rack.
serveThread((question: Question) => readPart(question, nodeWorld));
