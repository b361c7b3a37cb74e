import { bodyRows, type Size } from './state.js';

/** Rows of the detail pane below a list, including its separator. */
export const detailRows = (size: Size): number => (bodyRows(size) < 13 ? 0 : Math.min(18, Math.floor((bodyRows(size) * 2) / 3)));

export const listRows = (size: Size): number => bodyRows(size) - detailRows(size);

/** From this width, a finding fits on one row beside its rule. */
export const WIDE = 100;
export const findingHeight = ({ columns }: Size): number => (columns < WIDE ? 2 : 1);

/** How many findings the list shows. Those that take two rows get half of the screen. */
export const listedFindings = (size: Size): number =>
  findingHeight(size) === 1 ? listRows(size) : Math.max(1, Math.floor(Math.max(listRows(size), bodyRows(size) / 2) / 2));

/** From this height, each step of a plan gets its own bar. */
const TALL = 32;
export const isTall = ({ rows }: Size): boolean => rows >= TALL;

/** Rows below the plan's text that describe the selected step. */
export const stepRows = (size: Size): number => (bodyRows(size) < 13 ? 3 : Math.min(10, Math.max(7, Math.floor(bodyRows(size) / 3))));

/** Rows below the node table that show the selected node in full. */
export const nodePaneRows = (size: Size): number => (bodyRows(size) < 10 ? 0 : Math.min(6, Math.floor(bodyRows(size) / 5)));

/** Rows of the node table, between its header and its status line. */
export const listedNodes = (size: Size): number => bodyRows(size) - nodePaneRows(size) - 2;
