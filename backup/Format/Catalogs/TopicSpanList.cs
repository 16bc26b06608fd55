namespace GitOpsKafka.Backup.Format.Catalogs;

/// <summary>Joins the adjacent spans of each topic. Spans must be added oldest first. Not thread-safe.</summary>
internal sealed class TopicSpanList
{
    private readonly List<TopicSpan> _spans = [];
    private readonly Dictionary<string, int> _newest = [];

    public IReadOnlyList<TopicSpan> Spans => _spans;

    public void AddRange(IEnumerable<TopicSpan> spans)
    {
        foreach (var span in spans)
        {
            if (_newest.TryGetValue(span.Id, out var index) && _spans[index].Last + 1 == span.First)
            {
                _spans[index] = _spans[index] with { Last = span.Last };
            }
            else
            {
                _newest[span.Id] = _spans.Count;
                _spans.Add(span);
            }
        }
    }
}
