/** The process that owns a connection, as the operating system reports it. */
export interface ClientProcess {
  /** Unique within one run of the cluster, even if the operating system reuses the PID. */
  readonly id: number;
  readonly pid: number;
  /**
   * The script, jar or executable (`src/worker.py`), the main class (`com.shop.App`), or the Python module
   * (`shop.worker`). A path is relative to `folder` if the file is inside it, and otherwise absolute.
   * For `go run`, it is only the name of the temporary executable.
   */
  readonly program?: string | undefined;
  /** The absolute path of the working folder. Windows does not report it. */
  readonly folder?: string | undefined;
}

export interface ObservedProcess extends ClientProcess {
  /** Undefined if it is unknown. */
  readonly isRunning?: boolean | undefined;
}

/** The process of a current member, or of the last member of an empty group. */
export interface MemberProcess {
  readonly groupId: string;
  /** Undefined for a former member. */
  readonly memberId?: string;
  readonly process: ObservedProcess;
}
