using GitOpsKafka.Core.Kinds.Mirrors;
using GitOpsKafka.Tests.Support.Rules;

namespace GitOpsKafka.Tests.Unit.Core.Mirrors;

/// <summary>One source partition and a task that copies it as MirrorMaker does. It knows what it has copied.</summary>
internal sealed class ModelMirror
{
    public static readonly PartitionId Partition = new("orders.v1", 0);

    private readonly List<bool> _isRecord = [];
    private int _next;
    private int _afterLastCopied;

    public List<int> Copied { get; } = [];

    public int Start { get; private set; }

    public int End => _isRecord.Count;

    public int Position { get; set; }

    public string? TopicId { get; set; } = "first";

    public bool Exists { get; set; } = true;

    public bool ResetsToEnd { get; init; }

    public ConnectorState State { get; set; } = ConnectorState.Running;

    public IEnumerable<int> Records => Enumerable.Range(0, End).Where(offset => _isRecord[offset]);

    public ModelMirror Produce(int records, int markers = 0)
    {
        _isRecord.AddRange(Enumerable.Repeat(true, records).Concat(Enumerable.Repeat(false, markers)));
        return this;
    }

    public ModelMirror RemoveBefore(int offset)
    {
        Start = Math.Clamp(offset, Start, End);
        return this;
    }

    public ModelMirror Recreate(string? id)
    {
        _isRecord.Clear();
        Start = 0;
        TopicId = id;
        return this;
    }

    /// <summary>Runs the task. It does not store its position.</summary>
    public ModelMirror Copy(int offsets = int.MaxValue)
    {
        State = ConnectorState.Running;
        if (_next < Start || _next > End)
            _next = ResetsToEnd ? End : Start;
        for (; offsets > 0 && _next < End; offsets--, _next++)
        {
            if (!_isRecord[_next])
                continue;
            Copied.Add(_next);
            _afterLastCopied = _next + 1;
        }

        return this;
    }

    public ModelMirror StorePosition()
    {
        Position = _afterLastCopied;
        return this;
    }

    public ModelMirror Stop()
    {
        State = ConnectorState.Stopped;
        _next = _afterLastCopied;
        return StorePosition();
    }

    public MirrorReading Read()
    {
        var stored = new ConnectorOffset(
            JsonElement.Parse("""{"cluster": "dev", "topic": "orders.v1", "partition": 0}"""),
            JsonSerializer.SerializeToElement(new { offset = Position - 1 })
        );
        var from = Position > End ? Start : Math.Max(Start, Position);
        var backlogStart = Records.FirstOrDefault(offset => offset >= from, End);
        var partitions = new Dictionary<PartitionId, PartitionReading>();
        if (Exists)
        {
            partitions[Partition] = new PartitionReading(Position, Copied.Count, new(Start, End), backlogStart, TopicId)
            {
                RecordsBeforePosition = Records.Count(offset => offset >= Start && offset < Position),
            };
        }

        var positions = new MirrorPositions(MirrorCases.Legacy, [stored]);
        return new MirrorReading(State, MirrorCases.Legacy.Spec.Topics, positions, partitions)
        {
            ResetsToEnd = ResetsToEnd,
        };
    }
}
