/** Measures several peers in alternating rounds, so that changes in machine load affect all of them. */
import { median } from './resultTable.ts';

/** Measured values by name. */
export type Figures<Name extends string = string> = Readonly<Record<Name, number>>;

/**
 * Returns a function that looks up the median of a peer's figure. Each round starts with a different peer. An
 * additional first round is a warm-up, and its figures are discarded.
 */
export async function measureInTurns<Peer, Name extends string>(
  peers: readonly Peer[],
  rounds: number,
  measure: (peer: Peer) => Figures<Name> | Promise<Figures<Name>>,
): Promise<(peer: Peer, figure: Name) => number> {
  const samples: { readonly peer: Peer; readonly figures: Figures<Name> }[] = [];
  for (let round = 0; round <= rounds; round += 1) {
    const first = round % peers.length;
    for (const peer of [...peers.slice(first), ...peers.slice(0, first)]) {
      const figures = await measure(peer);
      if (round > 0) samples.push({ peer, figures });
    }
  }
  return (peer, figure) =>
    median(samples.filter((sample) => sample.peer === peer).map(({ figures }) => figures[figure]));
}
