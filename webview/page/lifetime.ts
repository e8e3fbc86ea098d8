/**
 * Declares how long a piece of module-level state lives: as long as the page, the selected cluster, a view's
 * topic, or one action. When its lifetime ends, the state has its initial value again.
 */
import { computed, type ReadonlySignal, signal } from '@preact/signals-core';

export interface Variable<Value> {
  value: Value;
}

export interface OwnedSignal<Value> extends Variable<Value> {
  /** Returns the value without subscribing to it. */
  peek(): Value;
}

/** For preferences, typed text and browser resources. Only a reload ends it. */
export const pageLifetime = {
  signal,
  variable: <Value>(initial: Value): Variable<Value> => ({ value: initial }),
};

/**
 * A lifetime that is shorter than the page's. Its end is computed, not applied by an effect. So no render
 * sees the old state with the new owner, and a batch can change the owner and then set its state.
 */
export class Lifetime {
  readonly #endCount = signal(0);
  /** A new object after each end. */
  readonly #period: ReadonlySignal<object>;

  /** The lifetime ends with its parent, and whenever `getOwner` returns another value. */
  constructor(parent: Lifetime | undefined, getOwner: () => unknown = () => undefined) {
    const owner = computed(getOwner);
    const parentPeriod = parent === undefined ? undefined : parent.#period;
    this.#period = computed(() => [parentPeriod?.value, owner.value, this.#endCount.value]);
    // Without a subscriber, a change to another owner and back would not be detected.
    this.#period.subscribe(() => {});
  }

  /** Creates state that is rendered. Every period shares `initial`, so it must not be mutated. */
  signal<Value>(initial: Value): OwnedSignal<Value> {
    const current = this.#createPerPeriod(() => signal(initial));
    const shown = computed(() => current.value.value);
    return {
      get value() {
        return shown.value;
      },
      set value(next) {
        current.peek().value = next;
      },
      peek: () => shown.peek(),
    };
  }

  /** Creates state whose changes cause no render. It replaces a module-level `let`. */
  variable<Value>(initial: Value): Variable<Value> {
    const current = this.#createPerPeriod(() => ({ value: initial }));
    return {
      get value() {
        return current.peek().value;
      },
      set value(next) {
        current.peek().value = next;
      },
    };
  }

  /** Resets the state of this lifetime and of its children. */
  end(): void {
    this.#endCount.value = this.#endCount.peek() + 1;
  }

  #createPerPeriod<Holder>(create: () => Holder): ReadonlySignal<Holder> {
    return computed(() => {
      void this.#period.value;
      return create();
    });
  }
}

/** Ends when another cluster is selected. `createTopicLifetime` in `state.ts` creates its children. */
export const clusterLifetime = new Lifetime(undefined);

/** Creates the lifetime of one action, such as a query. It ends with its parent or its owner. */
export function createActionLifetime(parent: Lifetime, getOwner: () => unknown): Lifetime {
  return new Lifetime(parent, getOwner);
}
