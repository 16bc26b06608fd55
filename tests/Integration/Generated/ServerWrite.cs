namespace GitOpsKafka.Tests.Integration.Generated;

/// <summary>A write with the time of day at which a server recorded it. Immutable.</summary>
/// <param name="Target">The name of the object after <see cref="IRealServer.Prefix"/>.</param>
internal sealed record ServerWrite(
    DateTimeOffset Time,
    string Target,
    string Verb,
    string Detail,
    bool HadEffect = true
);
