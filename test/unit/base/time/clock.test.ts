import assert from 'node:assert/strict';
import { Clock } from '../../../../src/base/time/clock.ts';

describe('Clock', () => {
  it('follows the system clock forward, including jumps', () => {
    const system = new FakeSystem();
    const clock = new Clock(system);
    system.advance(10);
    assert.equal(clock.now(), 1_010);
    system.shiftWallClock(60_000);
    assert.equal(clock.now(), 61_010);
  });

  it('keeps advancing when the system clock is set back', () => {
    const system = new FakeSystem();
    const clock = new Clock(system);
    system.shiftWallClock(-900);
    system.advance(5);
    assert.equal(clock.now(), 1_005);
    system.advance(5);
    assert.equal(clock.now(), 1_010);
  });
});

class FakeSystem {
  #wall = 1_000;
  #elapsed = 7;

  wall(): number {
    return this.#wall;
  }

  elapsed(): number {
    return this.#elapsed;
  }

  advance(ms: number): void {
    this.#wall += ms;
    this.#elapsed += ms;
  }

  shiftWallClock(ms: number): void {
    this.#wall += ms;
  }
}
