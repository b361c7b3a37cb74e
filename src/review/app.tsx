import { Box, Text, useStdin } from 'ink';
import { memo, useEffect, useSyncExternalStore } from 'react';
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

/** How long an ESC waits for the rest of a control sequence, in milliseconds. */
const ESCAPE_TIMEOUT = 50;

/** Runs a function after some milliseconds, and returns the function that cancels it. */
export type Schedule = (run: () => void, delay: number) => () => void;

function useKeys(session: Session, schedule: Schedule): void {
  const { stdin, setRawMode } = useStdin();
  useEffect(() => {
    const reader = createKeyReader();
    let cancelFlush: (() => void) | undefined;
    const pressAll = (keys: readonly string[]): void => {
      for (const key of keys) session.press(key);
    };
    const onData = (input: string): void => {
      cancelFlush?.();
      pressAll(reader.read(input));
      cancelFlush = schedule(() => pressAll(reader.flush()), ESCAPE_TIMEOUT);
    };
    setRawMode(true);
    stdin.on('data', onData);
    return () => {
      cancelFlush?.();
      stdin.off('data', onData);
      setRawMode(false);
    };
  }, [session, schedule, stdin, setRawMode]);
}

/** Renders the session's state and passes keys to it. */
export function App({
  session,
  schedule,
  subscribe,
}: {
  readonly session: Session;
  readonly schedule: Schedule;
  readonly subscribe: (listener: () => void) => () => void;
}) {
  const state = useSyncExternalStore(subscribe, session.state);
  useKeys(session, schedule);
  return <Rows lines={view(state)} columns={state.size.columns} colour={state.look.colour} />;
}
