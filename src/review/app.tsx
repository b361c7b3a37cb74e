import { Box, Text, useInput } from 'ink';
import { memo, useState, useSyncExternalStore } from 'react';
import { type Colour, type Line, paint } from '../report/text/paint.js';
import { createKeyReader } from './key.js';
import type { Session } from './session.js';
import { view } from './view.js';

/** Rendered again only when its text changes. */
const Row = memo(({ text }: { readonly text: string }) => <Text wrap="truncate-end">{text}</Text>);
Row.displayName = 'Row';

/** An empty line becomes a space, so that it keeps its row. */
const painted = (line: Line, colour: Colour): string => paint([line], colour).slice(0, -1) || ' ';

export const Rows = ({
  lines,
  columns,
  colour,
}: {
  readonly lines: readonly Line[];
  readonly columns: number;
  readonly colour: Colour;
}) => (
  <Box flexDirection="column" width={columns}>
    {lines.map((line, row) => (
      // Rows are identified by position.
      <Row key={row} text={painted(line, colour)} />
    ))}
  </Box>
);

/** Renders the session's state and passes keys to it. */
export function App({ session, subscribe }: { readonly session: Session; readonly subscribe: (listener: () => void) => () => void }) {
  const state = useSyncExternalStore(subscribe, session.state);
  const [keysOf] = useState(createKeyReader);
  useInput((input, key) => {
    for (const one of keysOf(input, key)) session.press(one);
  });
  return <Rows lines={view(state)} columns={state.size.columns} colour={state.look.colour} />;
}
