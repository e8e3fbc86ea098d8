/** The queries to the operating system. Each platform has its own implementation. */
export interface ProcessSource {
  /**
   * Returns the PID of each client by its `getSocketKey`. It omits the processes of other users. A shared
   * socket belongs to the parent, because every child has its parent's sockets between `fork` and `exec`.
   */
  findOwners(sockets: readonly SocketPorts[]): Promise<ReadonlyMap<string, number>>;
  /** Returns undefined if the process has ended, or cannot be inspected. */
  readLaunch(pid: number): Promise<ProcessLaunch | undefined>;
  /**
   * Available if the platform shows when a debugger attaches. The check must not retain the arguments.
   * @param atLaunch the result of `detectDebugger`
   */
  createDebuggerCheck?(pid: number, launch: ProcessLaunch, atLaunch: boolean | undefined): DebuggerCheck;
}

/** Returns whether a debugger may be attached now, or undefined if it is unknown. It never throws. */
export type DebuggerCheck = () => boolean | undefined;

/** The two ends of a loopback connection. */
export interface SocketPorts {
  readonly clientPort: number;
  readonly brokerPort: number;
}

export interface ProcessLaunch {
  /** An absolute path. On Windows, only the file name. */
  readonly executable: string;
  /** The arguments after the executable. They can contain secrets, so never store or log them. */
  readonly args: readonly string[];
  /** True if an argument that contains spaces appears as several arguments. */
  readonly isSplitAtSpaces?: boolean;
  /** The file names of the loaded libraries, if the source lists them. */
  readonly libraries?: readonly string[];
  readonly folder?: string | undefined;
}

export function getSocketKey({ clientPort, brokerPort }: SocketPorts): string {
  return `${clientPort}>${brokerPort}`;
}
