using GitOpsKafka.Queries;
using GitOpsKafka.Queries.Audit;
using GitOpsKafka.Queries.Resources;

namespace GitOpsKafka.Cli.Output;

/// <summary>
/// Formats the live resources of one kind as a table: the columns that kubectl shows, followed by the state and its
/// message.
/// </summary>
internal sealed class ResourceTable(ResourceKind kind, bool hasNamespace, bool isWide, TimeProvider time)
{
    private readonly TextTable _table = new([
        .. hasNamespace ? ["Namespace"] : Array.Empty<string>(),
        "Name",
        .. kind.Columns.Select(column => column.Name),
        .. isWide ? ["Source", "Commit", "Change"] : Array.Empty<string>(),
        "State",
        "Message",
    ]);

    public IEnumerable<StyledLine> Lines(IEnumerable<KubeObject> objects) => _table.Lines([.. objects.Select(Cells)]);

    /// <summary>Formats an additional row with the column widths of <see cref="Lines"/>.</summary>
    /// <param name="state">Overrides the state that is derived from the object.</param>
    public StyledLine Row(KubeObject live, StyledText? state = null)
    {
        var cells = Cells(live);
        return _table.Row(state is null ? cells : cells.SetItem(cells.Length - 2, state));
    }

    private ImmutableArray<StyledText> Cells(KubeObject live)
    {
        var state = ResourceState.Of(live);
        return
        [
            .. hasNamespace ? [live.Key.Namespace] : Array.Empty<StyledText>(),
            live.Key.Name,
            .. kind.Columns.Select(column => (StyledText)Column(live, column)),
            .. isWide ? OriginCells(live) : [],
            new StyledText(state.Name, state.Level.ToTone()),
            state.Message,
        ];
    }

    private string Column(KubeObject live, PrinterColumn column) =>
        (column.Type, ColumnPath.Read(live.Json, column.JsonPath)) switch
        {
            (_, "") => "<none>",
            ("date", var text) => DateTimeOffset.TryParse(text, out var since)
                ? Durations.Format(time.GetUtcNow() - since)
                : text,
            (_, var text) => text,
        };

    private static StyledText[] OriginCells(KubeObject live) =>
        [
            live.Label(MetadataKeys.Source) ?? "<none>",
            ShortHash(AppliedManifest.ShownCommitOf(live)),
            ShortHash(AppliedManifest.Of(live)?.ChangeId),
        ];

    private static string ShortHash(string? hash) => EventText.ShortId(string.IsNullOrEmpty(hash) ? "<none>" : hash);
}
