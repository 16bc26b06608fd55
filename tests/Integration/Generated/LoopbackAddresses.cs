namespace GitOpsKafka.Tests.Integration.Generated;

/// <summary>
/// Translates between the addresses in generated manifests and those of the real servers. Everything that a test
/// observes is translated back, so that it can be compared with the manifests and with the simulator. Not thread-safe.
/// </summary>
internal sealed class LoopbackAddresses
{
    private readonly List<(string Generated, string Real)> _pairs = [];

    public void Add(string generated, string real)
    {
        _pairs.Add((generated, real));
        // One address can end with another, as other-kafka.test does.
        _pairs.Sort((left, right) => right.Generated.Length.CompareTo(left.Generated.Length));
    }

    public string ToReal(string text) =>
        _pairs.Aggregate(text, (result, pair) => result.Replace(pair.Generated, pair.Real, StringComparison.Ordinal));

    public string ToGenerated(string text) =>
        _pairs.Aggregate(text, (result, pair) => result.Replace(pair.Real, pair.Generated, StringComparison.Ordinal));
}
