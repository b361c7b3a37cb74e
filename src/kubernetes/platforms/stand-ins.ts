/** A stand-in is a command that simulates work which the input describes without giving a command. */
import { PATCHING, withoutCommand, workOf } from '../../model/stand-ins.js';
import { PLATFORMS } from '../../registry/platforms.js';

const STAND_INS = [PATCHING, ...PLATFORMS.flatMap(({ standIns = [] }) => standIns)];

/** The command that decides the effects of a step: its own, or else its stand-in. */
export const simulatedCommand = (command: string): string => STAND_INS.find(({ work }) => work === workOf(command))?.standIn ?? command;

/** The description that a step shows in place of its stand-in command. */
export const describeStandIn = (command: string): string =>
  withoutCommand(STAND_INS.find(({ standIn }) => standIn === command)?.work ?? 'upgrade the node');
