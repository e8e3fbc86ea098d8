/** Thrown if another process is using a port that the cluster needs. */
export class PortInUseError extends Error {
  override readonly name = 'PortInUseError';
  readonly port: number;

  constructor(port: number, advice = 'Use another port, or stop the process that uses it.') {
    super(`Port ${port} on 127.0.0.1 is in use. ${advice}`);
    this.port = port;
  }
}
