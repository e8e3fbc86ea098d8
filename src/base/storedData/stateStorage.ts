/** The interfaces of VS Code's `Memento` and `SecretStorage`, for code that runs without VS Code. */

/** Stores JSON values for a workspace, or for all workspaces. */
export interface StateStorage {
  get<Value>(key: string): Value | undefined;
  update(key: string, value: unknown): PromiseLike<void>;
}

/** A `StateStorage` whose callers validate the values that they read. */
export interface UntypedStorage extends Pick<StateStorage, 'update'> {
  get(key: string): unknown;
}

export interface SecretStorage {
  get(key: string): PromiseLike<string | undefined>;
  store(key: string, value: string): PromiseLike<void>;
  delete(key: string): PromiseLike<void>;
}
