import type { z as Zod, ZodType } from 'zod';

/** Gives what zod would make of a value, or throws: `refused` where zod surely refuses it, anything else where zod has to be asked. */
type Judge = (value: unknown) => unknown;
type Change = (value: never, context: { addIssue: () => never }) => unknown;

const refused = new Error('refused');
const refuse = (): never => {
  throw refused;
};
/** Made once: to take down a stack costs more than to ask zod. */
const undecided = new Error('only zod knows');
const askZod = (): never => {
  throw undecided;
};

/**
 * What a schema makes of nothing: `must` and `oneOf` (a list that a record asks for as a whole) refuse it, `may` leaves the key out,
 * `default` fills it in. What the others do only zod knows.
 */
type Absence = 'must' | 'oneOf' | 'may' | 'default' | 'other';

/**
 * A schema that knows how to make itself in zod, and does so when it is first needed. What is plainly right it judges by itself; for
 * everything else, and for what is wrong and why, it asks zod.
 */
class QuickSchema {
  readonly judge: Judge;
  readonly absence: Absence;
  readonly #make: () => ZodType;
  #inZod: ZodType | undefined;

  constructor(make: () => ZodType, judge: Judge = askZod, absence: Absence = 'other') {
    this.#make = make;
    this.judge = judge;
    this.absence = absence;
  }

  get inZod(): ZodType {
    this.#inZod ??= this.#make();
    return this.#inZod;
  }

  safeParse(value: unknown) {
    try {
      return { success: true, data: this.judge(value) };
    } catch {
      return this.inZod.safeParse(value);
    }
  }

  parse(value: unknown): unknown {
    try {
      return this.judge(value);
    } catch {
      return this.inZod.parse(value);
    }
  }
}

const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
const isPlain = (value: unknown): value is Record<string, unknown> =>
  isObject(value) && Object.getPrototypeOf(value) === Object.prototype;

/** What a method is called with, the schemas in it as zod's. */
function withZods(value: unknown): unknown {
  if (value instanceof QuickSchema) return value.inZod;
  if (Array.isArray(value)) return value.map(withZods);
  if (!isPlain(value)) return value;
  // A key that is a getter is how a schema holds itself: it is read when zod does.
  const properties = Object.entries(Object.getOwnPropertyDescriptors(value)).map(([key, property]) => [
    key,
    {
      enumerable: true,
      ...('value' in property ? { value: withZods(property.value) } : { get: () => withZods(value[key]) }),
    },
  ]);
  return Object.defineProperties({}, Object.fromEntries(properties) as PropertyDescriptorMap);
}

const call = (target: object, name: string, args: readonly unknown[]): unknown =>
  (target as Record<string, (...all: unknown[]) => unknown>)[name]?.(...args.map(withZods));

/** What is not named below is zod's own: it works, and loads zod at once. */
function inZod(target: object, name: string): unknown {
  const value = (target as Record<string, unknown>)[name];
  return typeof value === 'function' ? (...args: unknown[]) => call(target, name, args) : value;
}
Object.setPrototypeOf(
  QuickSchema.prototype,
  new Proxy({}, { get: (_, name: string, schema: QuickSchema) => inZod(schema.inZod, name) }),
);

const check =
  (holds: Change) =>
  (judge: Judge): Judge =>
  (value) => {
    const judged = judge(value);
    return holds(judged as never, { addIssue: refuse }) ? judged : refuse();
  };
const change =
  (to: Change) =>
  (judge: Judge): Judge =>
  (value) =>
    to(judge(value) as never, { addIssue: refuse });

/** Texts are counted in characters, of which some are two units long. */
const sizeOf = (value: string | number | readonly unknown[]) => {
  if (typeof value === 'number') return value;
  return typeof value === 'string' ? Array.from(value).length : value.length;
};
const copy = (value: unknown) => {
  if (typeof value === 'function') return (value as () => unknown)();
  if (Array.isArray(value)) return [...(value as unknown[])];
  return isPlain(value) ? { ...value } : value;
};

/** Zod's methods that ask more of a value or make another one of it: what they make of a judge. */
const further: Record<string, (...args: never[]) => (judge: Judge) => Judge> = {
  describe: () => (judge) => judge,
  min: (least: number) => check((value) => sizeOf(value) >= least),
  max: (most: number) => check((value) => sizeOf(value) <= most),
  positive: () => check((value: number) => value > 0),
  nonnegative: () => check((value: number) => value >= 0),
  regex: (pattern: RegExp) => check((text: string) => text.search(pattern) >= 0),
  startsWith: (beginning: string) => check((text: string) => text.startsWith(beginning)),
  refine: (holds: Judge) => check((value) => holds(value)),
  superRefine: (look: Change) =>
    check((value, context) => {
      look(value, context);
      return true;
    }),
  trim: () => change((text: string) => text.trim()),
  toLowerCase: () => change((text: string) => text.toLowerCase()),
  transform: (to: Change) => change(to),
  pipe: (next: QuickSchema) => change((value) => next.judge(value)),
};

/** Those that say what is made of nothing. */
const ofNothing: Record<string, (...args: never[]) => { absence: Absence; judge: (judge: Judge) => Judge }> = {
  optional: () => ({ absence: 'may', judge: (judge) => (value) => (value === undefined ? undefined : judge(value)) }),
  default: (given: unknown) => ({
    absence: 'default',
    judge: (judge) => (value) => (value === undefined ? copy(given) : (judge(value) ?? askZod())),
  }),
  prefault: (given: unknown) => ({
    absence: 'default',
    judge: (judge) => (value) => judge(value === undefined ? copy(given) : value),
  }),
};

/** Those that are left to zod, named so that a schema can be written with them before zod is there. */
const onlyZods = ['and', 'catch', 'extend', 'nullable', 'nullish', 'or', 'safeExtend'];

function define(
  name: string,
  follow: (schema: QuickSchema, args: never[]) => [judge?: Judge, absence?: Absence],
): void {
  Object.defineProperty(QuickSchema.prototype, name, {
    value(this: QuickSchema, ...args: never[]) {
      return new QuickSchema(() => call(this.inZod, name, args) as ZodType, ...follow(this, args));
    },
  });
}
for (const [name, judgeFor] of Object.entries(further))
  define(name, ({ judge, absence }, args) => [
    judgeFor(...args)(judge),
    absence === 'may' && name !== 'describe' ? 'other' : absence,
  ]);
for (const [name, how] of Object.entries(ofNothing))
  define(name, (schema, args) => {
    const { absence, judge } = how(...args);
    return name === 'optional' && schema.absence !== 'must' && schema.absence !== 'oneOf'
      ? []
      : [judge(schema.judge), absence];
  });
for (const name of onlyZods) define(name, () => []);

const ofType =
  (is: (value: unknown) => boolean): Judge =>
  (value) =>
    is(value) ? value : refuse();

const object =
  (others: 'refuse' | 'drop' | 'keep') =>
  (shape: Readonly<Record<string, QuickSchema>>): Judge => {
    let keys: [string, QuickSchema][] | undefined;
    return (value) => {
      keys ??= Object.entries(shape);
      if (!isObject(value)) return refuse();
      const judged: Record<string, unknown> = {};
      for (const [key, { judge, absence }] of keys) {
        if (key in value) judged[key] = judge(value[key]);
        else if (absence === 'default') judged[key] = judge(undefined) ?? askZod();
        else if (absence !== 'may') askZod();
      }
      for (const key in value) {
        if (Object.hasOwn(shape, key)) continue;
        if (key === '__proto__') askZod();
        if (others === 'refuse') refuse();
        if (others === 'keep') judged[key] = value[key];
      }
      return judged;
    };
  };

const union =
  (options: readonly QuickSchema[]): Judge =>
  (value) => {
    for (const { judge } of options) {
      try {
        return judge(value);
      } catch (thrown) {
        if (thrown !== refused) throw thrown;
      }
    }
    return refuse();
  };

const record = (key: QuickSchema, { judge }: QuickSchema): Judge =>
  key.absence !== 'must'
    ? askZod
    : (value) => {
        if (!isObject(value)) return refuse();
        if (!isPlain(value) || Object.hasOwn(value, '__proto__')) return askZod();
        return Object.fromEntries(
          Object.entries(value).map(([name, one]): [string, unknown] => [String(key.judge(name)), judge(one)]),
        );
      };

const oneOf = (values: unknown): Judge => {
  const allowed = [values].flat();
  return ofType((value) => allowed.includes(value));
};

const wholeBase64 = /^([0-9a-zA-Z+/]{4})*([0-9a-zA-Z+/]{2}==|[0-9a-zA-Z+/]{3}=)?$/;

/** Zod's functions that make a schema. */
const makers: Record<string, readonly [Absence | ((...args: never[]) => Absence), (...args: never[]) => Judge]> = {
  string: ['must', () => ofType((value) => typeof value === 'string')],
  number: ['must', () => ofType(Number.isFinite)],
  int: ['must', () => ofType(Number.isSafeInteger)],
  boolean: ['must', () => ofType((value) => typeof value === 'boolean')],
  unknown: ['other', () => (value) => value],
  literal: ['oneOf', oneOf],
  enum: ['oneOf', (values: unknown) => (Array.isArray(values) ? oneOf(values) : askZod)],
  array: [
    'must',
    ({ judge }: QuickSchema) =>
      (value) =>
        Array.isArray(value) ? value.map((one) => judge(one)) : refuse(),
  ],
  record: ['must', record],
  strictObject: ['must', object('refuse')],
  object: ['must', object('drop')],
  looseObject: ['must', object('keep')],
  union: [
    (options: readonly QuickSchema[]) =>
      options.every(({ absence }) => absence === 'must' || absence === 'oneOf') ? 'oneOf' : 'other',
    union,
  ],
  discriminatedUnion: ['must', (_: string, options: readonly QuickSchema[]) => union(options)],
  preprocess: [
    'other',
    (first: Judge, { judge }: QuickSchema) =>
      (value) =>
        judge(first(value)),
  ],
  base64: ['must', () => (text) => (typeof text === 'string' && wholeBase64.test(text) ? text : askZod())],
  tuple: ['other', () => askZod],
  null: ['other', () => askZod],
};

/**
 * Takes the place of `z` in the command as it is installed. Loading zod and making its schemas costs more than most commands need for
 * all else; with this, `load` is called when something is wrong, or is written in a way that only zod knows.
 */
export function quickZod(load: () => typeof Zod): typeof Zod {
  const quick = Object.fromEntries(
    Object.entries(makers).map(([name, [absence, judgeFor]]) => [
      name,
      (...args: never[]) => {
        const make = () => call(load(), name, args) as ZodType;
        return new QuickSchema(make, judgeFor(...args), typeof absence === 'function' ? absence(...args) : absence);
      },
    ]),
  );
  return new Proxy(quick, { get: (_, name: string) => quick[name] ?? inZod(load(), name) }) as unknown as typeof Zod;
}
