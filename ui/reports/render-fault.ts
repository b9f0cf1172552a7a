import type { FaultView, SourceLocation } from '../../core/fault.ts';

/** Faults whose title already gives the location of each problem. */
const listsPlaces = ['installer/rack-file-invalid', 'talos/patch-refused'];

/** Renders a fault as lines: title, locations, state, remedy and code. */
export function renderFault(fault: FaultView): readonly [string, ...string[]] {
  const [first = '', ...more] = fault.title.split('\n');
  return [
    first,
    ...more,
    ...(listsPlaces.includes(fault.code) ? [] : fault.places).map((place) => `at    ${renderPlace(place)}`),
    `state ${fault.state}`,
    `next  ${fault.remedy}`,
    `code  ${fault.code}`,
  ];
}

function renderPlace({ file, path, line, column }: SourceLocation): string {
  const position = [file, line, column].filter((part) => part !== undefined).join(':');
  return path === '' ? position : `${position} ${path}`;
}
