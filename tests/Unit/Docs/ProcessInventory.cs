using System.Diagnostics.Metrics;
using GitOpsKafka.Tests.Unit.Compatibility;

namespace GitOpsKafka.Tests.Unit.Docs;

/// <summary>The configuration keys that the processes read, and the metrics that they create.</summary>
internal sealed record ProcessInventory(List<(string Program, string Key)> Keys, List<Instrument> Instruments)
{
    private static readonly Task<ProcessInventory> Shared = Task.Run(CollectAsync);

    public static Task<ProcessInventory> GetAsync() => Shared;

    private static async Task<ProcessInventory> CollectAsync()
    {
        var instruments = new ConcurrentDictionary<string, Instrument>(StringComparer.Ordinal);
        using var listener = new MeterListener();
        listener.InstrumentPublished = (instrument, _) =>
        {
            // The listener also sees the meters of tests that run at the same time, which are named after their class.
            var meter = instrument.Meter.Name;
            if (
                meter.StartsWith("GitOpsKafka", StringComparison.Ordinal)
                && !meter.EndsWith("Tests", StringComparison.Ordinal)
            )
                instruments.TryAdd(instrument.Name, instrument);
        };
        listener.Start();

        var lines = (await ProcessInterface.ListAsync()).Select(line => line.Split(' '));
        return new ProcessInventory(
            [.. lines.Where(words => words[0] == "key").Select(words => (words[1], words[2]))],
            [.. instruments.Values.OrderBy(instrument => instrument.Name, StringComparer.Ordinal)]
        );
    }
}
