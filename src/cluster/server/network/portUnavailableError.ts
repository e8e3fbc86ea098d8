/** The error for a port that the cluster needs but cannot open. */

import { englishLocalizer } from '../../../base/localizer.ts';
import { describePortDenial, type PortDenial } from '../../../base/process/describePortDenial.ts';

export class PortUnavailableError extends Error {
  override readonly name = 'PortUnavailableError';
  readonly port: number;
  /** Undefined if another process uses the port. */
  readonly denial: PortDenial | undefined;

  constructor(port: number, denial?: PortDenial, advice?: string) {
    super(
      denial === undefined
        ? `Port ${port} on 127.0.0.1 is in use. ${advice ?? 'Use another port, or stop the process that uses it.'}`
        : `${describeDenialWithCommand(port, denial)} ${advice ?? 'Use another port.'}`,
    );
    this.port = port;
    this.denial = denial;
  }
}

/** Extends the editor's text with the command that lists the reserved ports. */
function describeDenialWithCommand(port: number, denial: PortDenial): string {
  const reason = describePortDenial(port, denial, englishLocalizer);
  if (denial !== 'reserved') return reason;
  return reason.replace(/\.$/, ', which "netsh interface ipv4 show excludedportrange protocol=tcp" lists.');
}
