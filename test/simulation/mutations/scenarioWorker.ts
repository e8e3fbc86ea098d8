/** A worker thread that plays one scenario with a mutation, and posts its transcript or its error message. */
import { parentPort, workerData } from 'node:worker_threads';
import { installMutation, type Mutation } from './installMutation.ts';

const { mutation, transcript } = workerData as { readonly mutation: Mutation; readonly transcript: string };
installMutation(mutation);
const { playTranscript } = await import('../scenario/scenario.ts');

try {
  parentPort?.postMessage(playTranscript(transcript));
} catch (error) {
  parentPort?.postMessage(String(error));
}
