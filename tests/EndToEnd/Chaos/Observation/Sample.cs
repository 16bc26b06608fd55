namespace GitOpsKafka.Tests.EndToEnd.Chaos.Observation;

/// <summary>The result of one poll. Immutable.</summary>
/// <param name="Time">When the poll began. The value is at least this recent, unless the server lagged.</param>
internal sealed record Sample<T>(DateTimeOffset Time, T Value);
