import type { FaultView, SourceLocation } from '../../core/fault.ts';

/** Renders a fault as lines: title, locations, state, remedy and code. */
export function renderFault(fault: FaultView): readonly [string, ...string[]] {
  const [first = '', ...more] = fault.title.split('\n');
  return [
    first,
    ...more,
    ...fault.places.map((place) => `at    ${renderPlace(place)}`),
    `state ${fault.state}`,
    `next  ${fault.remedy}`,
    `code  ${fault.code}`,
  ];
}

function renderPlace({ file, path, line, column }: SourceLocation): string {
  const position = [file, line, column].filter((part) => part !== undefined).join(':');
  return path === '' ? position : `${position} ${path}`;
}
