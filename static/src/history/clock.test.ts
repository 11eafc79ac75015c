import { describe, expect, it } from 'vitest';
import { BUFFER_MS, PlayoutClock } from './clock';

/** Return the times shown, with a server frame every 50 ms at `speed` and a render every 16 ms. */
function play(speed: number, jitterMs: (n: number) => number, forMs = 3000): number[] {
  const clock = new PlayoutClock();
  clock.jump(0, 0);
  const times: number[] = [];
  let frame = 0;
  for (let ms = 0; ms < forMs; ms += 16) {
    while (frame * 50 + jitterMs(frame) <= ms) {
      clock.update(frame * 50_000 * speed, speed, true, frame * 50 + jitterMs(frame));
      frame++;
    }
    times.push(clock.at(ms));
  }
  return times;
}

describe('playout clock', () => {
  it.each([0.05, 1, 10, 100])('at %fx: never goes backwards, and advances at the speed of the run', (speed) => {
    const times = play(speed, () => 0);
    for (let i = 1; i < times.length; i++) expect(times[i]!).toBeGreaterThanOrEqual(times[i - 1]!);
    const [early, late] = [times[60]!, times[180]!];
    expect((late - early) / (120 * 16 * 1000 * speed)).toBeCloseTo(1, 1);
  });

  it('smooths jitter: no step is longer than three renders', () => {
    const times = play(1, (n) => (n % 3) * 15).slice(30);
    const steps = times.slice(1).map((us, i) => us - times[i]!);
    expect(Math.max(...steps)).toBeLessThan(3 * 16_000);
  });

  it('never passes the server\'s time', () => {
    const clock = new PlayoutClock();
    clock.jump(0, 0);
    clock.update(100_000, 1, true, 0);
    expect(clock.at(10_000)).toBe(100_000);
  });

  it('never stops when a busy server sends a frame only every 150 ms', () => {
    const clock = new PlayoutClock();
    for (let ms = 0; ms < 6000; ms += 15) {
      if (ms % 150 === 0) clock.update(ms * 1000, 1, true, ms);
      const before = clock.shownUs;
      const stepUs = clock.at(ms) - before;
      if (ms > 3000) expect(stepUs).toBeGreaterThan(14_000);
    }
  });

  it('equals the head while paused', () => {
    const clock = new PlayoutClock();
    clock.jump(0, 0);
    clock.update(123_456, 1, false, 10);
    expect(clock.at(12)).toBe(123_456);
  });

  it('glides to the paused position without jumping', () => {
    const clock = new PlayoutClock();
    clock.update(3_000_000, 100, false, 1000);
    clock.coast(0, 1000);
    expect([1100, 1200, 1300, 1400, 1500].map((ms) => Math.round(clock.at(ms)))).toEqual([750_000, 1_500_000, 2_250_000, 3_000_000, 3_000_000]);
  });

  it('stays behind the newest frame, so that messages are seen leaving', () => {
    const times = play(1, () => 0);
    expect((times.length - 1) * 16_000 - times.at(-1)!).toBeGreaterThan((BUFFER_MS - 30) * 1000);
  });
});
