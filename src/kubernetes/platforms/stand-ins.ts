/** The commands that simulate work for which a runbook has none. */
import { PATCHING, withoutCommand, workOf } from '../../model/stand-ins.js';
import { PLATFORMS } from '../../registry/platforms.js';

const STAND_INS = [PATCHING, ...PLATFORMS.flatMap(({ standIns = [] }) => standIns)];

/** The command that decides the effects of a step: its own, or else its stand-in. */
export const simulatedCommand = (command: string): string => STAND_INS.find(({ work }) => work === workOf(command))?.standIn ?? command;

/** What a step says in place of a command that only simulates it. */
export const inPlaceOf = (command: string): string =>
  withoutCommand(STAND_INS.find(({ standIn }) => standIn === command)?.work ?? 'upgrade the node');
