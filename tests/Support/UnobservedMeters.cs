using System.Diagnostics.Metrics;

namespace GitOpsKafka.Tests.Support;

/// <summary>A meter factory for tests that read no metrics.</summary>
internal sealed class UnobservedMeters : IMeterFactory
{
    private readonly Meter _meter = new("Unobserved");

    public Meter Create(MeterOptions options) => _meter;

    public void Dispose() => _meter.Dispose();
}
