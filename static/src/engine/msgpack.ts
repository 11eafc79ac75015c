/**
 * MessagePack decoding that treats `__proto__` as any other key, because a user can give that name to a key or a label.
 *
 * Assigning to it would set an object's prototype. Removing that accessor, as Deno does, also covers Socket.IO's parser.
 */
import * as msgpack from '@msgpack/msgpack';
import { CachedKeyDecoder } from '@msgpack/msgpack/dist.esm/CachedKeyDecoder';

Reflect.deleteProperty(Object.prototype, '__proto__');

/** The library rejects that key before it calls `mapKeyConverter`, so the key passes its check as this object. */
const PROTO_KEY = { toString: () => '__proto__' };
const keys = new CachedKeyDecoder();
const OPTIONS: msgpack.DecoderOptions = {
  keyDecoder: {
    canBeCached: (length) => keys.canBeCached(length),
    decode: (bytes, offset, length) => {
      const key = keys.decode(bytes, offset, length);
      return key === '__proto__' ? (PROTO_KEY as string) : key;
    },
  },
  mapKeyConverter: String,
};

export const decode = (bytes: Uint8Array): unknown => msgpack.decode(bytes, OPTIONS);

export const decodeMulti = (bytes: Uint8Array | ArrayBuffer): Iterable<unknown> =>
  msgpack.decodeMulti(bytes, OPTIONS);
