/** V8's defaults favour speed, but `eddy ui` is idle most of the time and can stay open all day. */
import { setV8Flags } from '../../base/process/setV8Flags.ts';

const flags = [
  // The garbage of the polls would otherwise grow the young generation to its maximum.
  '--semi-space-growth-factor=1',
  '--heap-growing-percent=50',
  // V8 needs half a gigabyte to optimise the Kotlin grammar.
  '--no-wasm-dynamic-tiering',
  '--no-wasm-tier-up',
];

/** The flags apply to the whole process, so it must not run a cluster. */
export function limitMemory(): void {
  setV8Flags(flags.join(' '));
}
