/**
 * Measures the speed of the simulation: simulated seconds of three brokers and their clients per real second
 * on one core.
 */
import { simulate } from '../simulation/clusterSimulator.ts';
import { printHeading, printRow } from './resultTable.ts';

const seeds = 6;
const durationMs = 20_000;

const startMs = performance.now();
for (let seed = 1; seed <= seeds; seed += 1) simulate({ seed, durationMs });
const elapsedMs = performance.now() - startMs;
printHeading('Simulation');
printRow('simulated seconds per second, on one core', ((seeds * durationMs) / elapsedMs).toFixed(0));
