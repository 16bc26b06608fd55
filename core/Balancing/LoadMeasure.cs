using GitOpsKafka.Core.Balancing.Goals;
using GitOpsKafka.Core.Balancing.Moves;

namespace GitOpsKafka.Core.Balancing;

/// <summary>One kind of load that is spread over the brokers. It reads the current assignment of a draft.</summary>
/// <param name="Load">Returns the current value of a broker.</param>
/// <param name="Share">Returns the desired value of a broker.</param>
/// <param name="Tolerance">The tolerated deviation, as a fraction of the share.</param>
/// <param name="MinDeviation">The deviation that is always tolerated.</param>
internal sealed record LoadMeasure(
    Func<int, double> Load,
    Func<int, double> Share,
    double Tolerance,
    double MinDeviation
)
{
    public static LoadMeasure Replicas(MoveDraft draft) =>
        new(broker => draft.Current.ReplicaCount(broker), broker => draft.Shares[broker], draft.Tolerance.Counts, 1);

    public static LoadMeasure Leaders(MoveDraft draft) =>
        new(broker => draft.Current.Leaders[broker], _ => draft.LeaderShare, draft.Tolerance.Counts, 1);

    public static LoadMeasure Bytes(MoveDraft draft) =>
        new(broker => draft.Current.Bytes[broker], draft.ByteShare, draft.Tolerance.Bytes, draft.Tolerance.MinBytes);

    public static LoadMeasure Rate(MoveDraft draft) =>
        new(
            broker => draft.Current.Rate[broker],
            _ => draft.RateShare,
            draft.Tolerance.BytesPerSecond,
            LeaderExchange.MinRate
        );

    public double Tolerated(int broker) => Math.Max(MinDeviation, Tolerance * Share(broker));

    public bool ExceedsTolerance(int broker) => Math.Abs(Load(broker) - Share(broker)) > Tolerated(broker);
}
