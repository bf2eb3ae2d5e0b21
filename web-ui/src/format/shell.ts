// Every command that the dashboard shows is quoted here.
import { gatewayAddress } from "../api/gateway";

/** A command line whose words are all quoted. Only this module creates one. */
export type ShellCommand = string & { readonly isQuoted: true };

/** One word for a POSIX shell. zsh expands a leading equals sign. */
export const shellWord = (text: string): string =>
  /^[\w@%+:,./-][\w@%+=:,./-]*$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;

export const shellCommand = (...words: string[]): ShellCommand => words.map(shellWord).join(" ") as ShellCommand;

/** `true` is a flag, and an array repeats the option. `false` and null omit it. */
export type Options = Record<string, string | number | boolean | null | string[]>;

/**
 * A `taffrail` command for this cluster, regardless of the shell's default cluster. Arguments and values that start
 * with a hyphen are not mistaken for options.
 */
export function taffrail(subcommand: string, names: string[], options: Options = {}): ShellCommand {
  const words = Object.entries("--connect" in options ? options : { ...options, "--http": gatewayAddress() }).flatMap(
    ([option, given]) => {
      if (given === null || typeof given === "boolean") return given === true ? [option] : [];
      return [given]
        .flat()
        .flatMap((value) => (String(value).startsWith("-") ? [`${option}=${value}`] : [option, String(value)]));
    },
  );
  const rest = names.some((name) => name.startsWith("-")) ? [...words, "--", ...names] : [...names, ...words];
  return shellCommand("./taffrail", ...subcommand.split(" "), ...rest);
}

/** curl reads a file for data that starts with @, except with --data-raw. */
export const curlData = (data: string, option = "-d"): string[] => [data.startsWith("@") ? "--data-raw" : option, data];
