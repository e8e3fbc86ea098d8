/** The error for a port that the cluster needs but cannot open. */
import type { PortDenial } from './control.ts';

const denialReasons: Readonly<Record<PortDenial, string>> = {
  reserved:
    'is reserved by the operating system. On Windows, Hyper-V and WSL reserve ranges of ports, which "netsh interface ipv4 show excludedportrange protocol=tcp" lists.',
  privileged: 'requires administrator permissions, as all ports below 1024 do.',
};

export class PortUnavailableError extends Error {
  override readonly name = 'PortUnavailableError';
  readonly port: number;
  /** Undefined if another process uses the port. */
  readonly denial: PortDenial | undefined;

  constructor(port: number, denial?: PortDenial, advice?: string) {
    super(
      denial === undefined
        ? `Port ${port} on 127.0.0.1 is in use. ${advice ?? 'Use another port, or stop the process that uses it.'}`
        : `Port ${port} ${denialReasons[denial]} ${advice ?? 'Use another port.'}`,
    );
    this.port = port;
    this.denial = denial;
  }
}
