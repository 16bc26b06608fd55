using System.Text.RegularExpressions;

namespace GitOpsKafka.Cli.Report;

/// <summary>Writes CSV as RFC 4180 defines it, for spreadsheets. Pure.</summary>
internal static partial class Csv
{
    /// <param name="rows">Each cell is text, a number, or null for an unknown value, which stays empty.</param>
    public static string Write(IEnumerable<string> headers, IEnumerable<object?[]> rows) =>
        string.Concat(
            rows.Select(row => row.Select(Format)).Prepend(headers).Select(cells => string.Join(',', cells) + "\r\n")
        );

    /// <summary>Writes one row for each item.</summary>
    public static string Of<T>(IEnumerable<T> items, params (string Header, Func<T, object?> Cell)[] columns) =>
        Write(
            columns.Select(column => column.Header),
            items.Select(item => Array.ConvertAll(columns, column => column.Cell(item)))
        );

    private static string Format(object? cell) =>
        cell switch
        {
            null => "",
            double number => number.ToString("0.######", CultureInfo.InvariantCulture),
            int or long => Convert.ToString(cell, CultureInfo.InvariantCulture)!,
            _ => Quote(TerminalText.Escape(cell.ToString()!)),
        };

    /// <summary>
    /// An apostrophe keeps a spreadsheet from reading text as a formula, a number, a boolean or a date.
    /// </summary>
    private static string Quote(string text) =>
        $"\"{(InterpretedRegex().IsMatch(text) ? "'" : "")}{text.Replace("\"", "\"\"", StringComparison.Ordinal)}\"";

    [GeneratedRegex(
        @"^([^a-z_(]|\([^a-z]|(true|false)$"
            + @"|(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*[-. ]?[0-9][-0-9. ]*$)",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture
    )]
    private static partial Regex InterpretedRegex();
}
