using GitOpsKafka.Queries;

namespace GitOpsKafka.Ui.Charts;

/// <summary>A period that is highlighted on a chart and links to its page, such as a change. Immutable.</summary>
public sealed record ChartMark(DateTimeOffset From, DateTimeOffset To, string Label, string Url, StatusLevel Level);
