namespace GitOpsKafka.Core.Kinds.Topics.Policies;

/// <summary>Storage that a worker has granted to a topic, which Kafka may not report yet. Immutable.</summary>
public sealed record RecentReservation(string TopicName, long Bytes, long UnixSeconds)
{
    /// <summary>How long a reservation counts without a resource and without a topic.</summary>
    public static TimeSpan Lifetime { get; } = TimeSpan.FromMinutes(1);

    /// <summary>How long a reservation is recorded, so that a topic counts although a broker omits it.</summary>
    private static readonly TimeSpan Retention = TimeSpan.FromDays(1);

    /// <returns>Null if the text is not a result of <see cref="ToString"/>.</returns>
    public static RecentReservation? TryParse(string text) =>
        text.Split(' ') is [var name, var size, var time]
        && long.TryParse(size, CultureInfo.InvariantCulture, out var bytes)
        && long.TryParse(time, CultureInfo.InvariantCulture, out var seconds)
            ? new RecentReservation(name, bytes, seconds)
            : null;

    public bool CountsAt(DateTimeOffset now) => UnixSeconds > (now - Lifetime).ToUnixTimeSeconds();

    public bool IsRetainedAt(DateTimeOffset now) => UnixSeconds > (now - Retention).ToUnixTimeSeconds();

    public override string ToString() =>
        string.Create(CultureInfo.InvariantCulture, $"{TopicName} {Bytes} {UnixSeconds}");
}
