/**
 * `npm run simulate:mutations -- [--rewrite] [--recorded] [--missing] [--only TEXT]` injects each mutation and
 * searches for a seed that catches it. `--rewrite` updates `caught.txt`. `--recorded` runs only the mutations
 * that have a seed in that file, and `--missing` only the others.
 */
import { writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { parseArgs } from 'node:util';
import { type CaughtMutation, caughtPath, formatCaught, readCaught } from './caught.ts';
import { findCatchingSeed } from './findCatchingSeed.ts';
import type { Mutation } from './installMutation.ts';
import { mutations } from './mutationList.ts';

const { values } = parseArgs({
  options: {
    only: { type: 'string', default: '' },
    recorded: { type: 'boolean', default: false },
    missing: { type: 'boolean', default: false },
    seeds: { type: 'string', default: '300' },
    jobs: { type: 'string', default: String(availableParallelism()) },
    rewrite: { type: 'boolean', default: false },
  },
});

const caughtByName = new Map(readCaught().map((caught) => [caught.name, caught]));
const queue = mutations.filter(isSelected);
const missed: string[] = [];
await Promise.all(Array.from({ length: Number(values.jobs) }, work));
process.stdout.write(`${missed.length} mutations not caught\n`);
process.exitCode = missed.length === 0 ? 0 : 1;

function isSelected({ name, scenario }: Mutation): boolean {
  if (scenario !== undefined || !name.includes(values.only)) return false;
  return caughtByName.has(name) ? !values.missing : !values.recorded;
}

async function work(): Promise<void> {
  for (let next = queue.shift(); next !== undefined; next = queue.shift()) await runMutation(next);
}

async function runMutation(mutation: Mutation): Promise<void> {
  const { name } = mutation;
  const caught = await findCatchingSeed(mutation, Number(values.seeds), caughtByName.get(name));
  if (caught === undefined) {
    missed.push(name);
    caughtByName.delete(name);
    process.stdout.write(`NOT CAUGHT: ${name}\n`);
  } else {
    caughtByName.set(name, caught);
    process.stdout.write(`seed ${caught.seed} catches: ${name}\n  ${caught.failure}\n`);
  }
  if (values.rewrite) writeFileSync(caughtPath, formatCaught(caughtInListOrder()));
}

function caughtInListOrder(): readonly CaughtMutation[] {
  return mutations.map(({ name }) => caughtByName.get(name)).filter((caught) => caught !== undefined);
}
