namespace GitOpsKafka.Cli.Output;

/// <summary>
/// Formats a table as kubectl does: uppercase headers, three spaces between columns, and no padding after the last
/// column. Pure.
/// </summary>
internal sealed class TextTable(params ReadOnlySpan<string> headers)
{
    private const string Gap = "   ";

    private readonly ImmutableArray<string> _headers = [.. headers];
    private int[]? _widths;

    /// <summary>Formats a table with one row for each item.</summary>
    public static IEnumerable<StyledLine> Of<T>(
        IEnumerable<T> items,
        params (string Header, Func<T, StyledText> Cell)[] columns
    )
    {
        var rows = items.Select(item => columns.Select(column => column.Cell(item)).ToImmutableArray());
        return new TextTable(Array.ConvertAll(columns, column => column.Header)).Lines([.. rows]);
    }

    /// <summary>
    /// Formats the header and the rows. Rows that are later passed to <see cref="Row"/> use the same column widths.
    /// </summary>
    public IEnumerable<StyledLine> Lines(IReadOnlyList<ImmutableArray<StyledText>> rows)
    {
        _widths =
        [
            .. _headers.Select(
                (header, column) => rows.Select(row => ToLine(row[column]).Length).Prepend(header.Length).Max()
            ),
        ];
        return rows.Select(Row)
            .Prepend(Row([.. _headers.Select(header => new StyledText(header.ToUpperInvariant(), Tone.Strong))]));
    }

    public StyledLine Row(ImmutableArray<StyledText> cells) =>
        new([
            .. cells.Select(
                (cell, column) =>
                    cell with
                    {
                        Text =
                            column == cells.Length - 1 ? ToLine(cell) : ToLine(cell).PadRight(_widths![column]) + Gap,
                    }
            ),
        ]);

    /// <summary>Returns the text as it is printed. A line break in a name or a message would look like a row.</summary>
    private static string ToLine(StyledText cell) => TerminalText.Escape(cell.Text.ReplaceLineEndings(" "));
}
