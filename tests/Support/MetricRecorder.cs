using System.Diagnostics.Metrics;

namespace GitOpsKafka.Tests.Support;

/// <summary>Records the measurements of the meters that one factory created. Thread-safe.</summary>
internal sealed class MetricRecorder : IDisposable
{
    private readonly MeterListener _listener = new();

    /// <param name="includes">Selects the instruments. Null selects all.</param>
    public MetricRecorder(IMeterFactory meters, Func<Instrument, bool>? includes = null)
    {
        _listener.InstrumentPublished = (instrument, listener) =>
        {
            if (ReferenceEquals(instrument.Meter.Scope, meters) && (includes is null || includes(instrument)))
                listener.EnableMeasurementEvents(instrument);
        };
        _listener.SetMeasurementEventCallback<int>((instrument, value, tags, _) => Add(instrument, value, tags));
        _listener.SetMeasurementEventCallback<long>((instrument, value, tags, _) => Add(instrument, value, tags));
        _listener.SetMeasurementEventCallback<double>((instrument, value, tags, _) => Add(instrument, value, tags));
        _listener.Start();
    }

    public ConcurrentQueue<RecordedMeasurement> Measurements { get; } = new();

    /// <summary>The sum of all measurements.</summary>
    public double Total => Measurements.Sum(measurement => measurement.Value);

    /// <summary>Returns the current series of a gauge.</summary>
    public static RecordedMeasurement[] ReadGauge(IMeterFactory meters, string name)
    {
        using var recorder = new MetricRecorder(meters, instrument => instrument.Name == name);
        return recorder.Collect();
    }

    /// <summary>Reads the observable instruments, and returns all measurements so far.</summary>
    public RecordedMeasurement[] Collect()
    {
        _listener.RecordObservableInstruments();
        return Measurements.ToArray();
    }

    public void Dispose() => _listener.Dispose();

    private void Add(Instrument instrument, double value, ReadOnlySpan<KeyValuePair<string, object?>> tags) =>
        Measurements.Enqueue(new RecordedMeasurement(instrument, value, tags.ToArray()));
}

/// <summary>One value of an instrument.</summary>
internal sealed record RecordedMeasurement(Instrument Instrument, double Value, KeyValuePair<string, object?>[] Tags)
{
    /// <summary>The values of the tags, separated by spaces.</summary>
    public string Labels => string.Join(' ', Tags.Select(tag => tag.Value));
}
