using GitOpsKafka.Core.Balancing.Moves;

namespace GitOpsKafka.Core.Balancing;

/// <summary>How unevenly one measure, such as the traffic, is spread over brokers or volumes. Immutable.</summary>
public sealed class Skew
{
    private readonly ImmutableArray<Holder> _holders;
    private readonly Func<double, string> _format;
    private readonly string _verb;

    private Skew(string measure, IEnumerable<Holder> holders, string verb, Func<double, string> format) =>
        (Measure, _holders, _verb, _format) = (measure, [.. holders], verb, format);

    /// <summary>A noun, such as <c>traffic</c>.</summary>
    public string Measure { get; }

    public bool ExceedsTolerance => _holders.Any(holder => holder.Deviation > holder.Tolerated);

    /// <summary>The sum of the deviations beyond half of the tolerance, which is what a rebalance aims for.</summary>
    public double Excess => _holders.Sum(holder => Math.Max(0, holder.Deviation - (holder.Tolerated / 2)));

    /// <summary>Returns the skew of the bytes, the traffic and the leaders of the brokers, always in this order.</summary>
    public static ImmutableArray<Skew> OfBrokers(Placement placement, BalanceTolerance tolerance)
    {
        var draft = new MoveDraft(Balancer.WithoutCanary(placement), BalanceRequest.Rebalance, tolerance);
        return
        [
            new("disk usage", Holders(LoadMeasure.Bytes(draft)), "holds", ByteSize.Format),
            new("traffic", Holders(LoadMeasure.Rate(draft)), "serves", ByteSize.FormatRate),
            new("leaders", Holders(LoadMeasure.Leaders(draft)), "leads", count => $"{count:0.#} partitions"),
        ];

        IEnumerable<Holder> Holders(LoadMeasure measure) =>
            draft.Index.EligibleBrokers.Select(broker => new Holder(
                $"broker {draft.Index.BrokerIds[broker]}",
                measure.Load(broker),
                measure.Share(broker),
                measure.Tolerated(broker)
            ));
    }

    /// <param name="volumes">The volumes of each broker.</param>
    public static Skew OfVolumes(
        IEnumerable<KeyValuePair<int, ImmutableArray<VolumeLoad>>> volumes,
        BalanceTolerance tolerance
    ) =>
        new(
            "volumes",
            from broker in volumes
            from volume in broker.Value
            select new Holder(
                $"{volume.Path} of broker {broker.Key}",
                volume.Bytes,
                volume.Share,
                volume.Tolerated(tolerance)
            ),
            "holds",
            ByteSize.Format
        );

    /// <summary>Returns text such as <c>broker 0 serves 9 MiB/s, but its share is 4 MiB/s</c>.</summary>
    public override string ToString() =>
        _holders.MaxBy(holder => holder.Deviation - holder.Tolerated) is { } worst
            ? $"{worst.Name} {_verb} {_format(worst.Value)}, but its share is {_format(worst.Share)}"
            : "";

    private sealed record Holder(string Name, double Value, double Share, double Tolerated)
    {
        public double Deviation => Math.Abs(Value - Share);
    }
}
