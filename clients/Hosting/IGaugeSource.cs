namespace GitOpsKafka.Clients.Hosting;

/// <summary>
/// Adds gauges to <c>/metrics</c> without the OpenTelemetry SDK. Use it for label values that users create and delete.
/// The SDK counts every series since the process started against its limit. Implementations are thread-safe.
/// </summary>
public interface IGaugeSource
{
    /// <summary>Returns the current series, in any order and without duplicates.</summary>
    IEnumerable<GaugeSample> Collect();
}

/// <summary>A gauge, under the name that Prometheus sees. Immutable.</summary>
/// <param name="Help">One line of text without backslashes or quotation marks.</param>
public sealed record GaugeFamily(string Name, string Help, IReadOnlyList<string> Labels);

/// <summary>One series of a gauge. Immutable.</summary>
/// <param name="Value">A finite number.</param>
/// <param name="LabelValues">Any text, in the order of the family's labels.</param>
public sealed record GaugeSample(GaugeFamily Family, double Value, IReadOnlyList<string> LabelValues);
