import { expect, it } from 'vitest';
import { firstCrossing, pairsOf, ringOf, withClientInside } from './ring';

const BOXES = [0, 245].map((x) => ({ x, y: 0, w: 122, h: 58 }));

it.each([3, 4, 5, 7])(
  'keeps a line between the sides of %d replicas, whichever client joins the minority',
  (count) => {
    const nodes = Array.from({ length: count }, (_, index) => `s${index + 1}`);
    for (const alone of nodes)
      for (const box of BOXES) {
        const plain = ringOf(nodes, (node) => Number(node === alone), { x: 183, y: 168, rx: 128, ry: 128 });
        const { places, barriers } = withClientInside(plain, box, plain.places.get(alone)!, 38);
        for (const [a, b] of pairsOf(nodes).filter((pair) => pair.includes(alone)))
          expect(firstCrossing([places.get(a)!, places.get(b)!], barriers), `${a} ${b}`).toBeDefined();
      }
  },
);
