using System.Text.RegularExpressions;
using GitOpsKafka.Cli.Import.Strimzi.Input;
using GitOpsKafka.Core.Rules.General;

namespace GitOpsKafka.Cli.Import.Strimzi.Converters;

/// <summary>
/// Computes the heap that a JVM has under Strimzi, which derives it from the memory of the container unless
/// <c>-Xmx</c> is set. Sources: <c>JvmOptionUtils.heapOptions</c> and <c>dynamic_resources.sh</c> in Strimzi.
/// Immutable.
/// </summary>
/// <param name="Percent">Strimzi's default for the share of the memory.</param>
/// <param name="MaxBytes">The limit of that default.</param>
internal sealed partial record HeapConverter(decimal Percent, decimal MaxBytes)
{
    private const decimal Mebibyte = 1 << 20;
    private const decimal Gibibyte = 1 << 30;

    /// <summary>The JVM's own default, which applies if Strimzi passes only an initial size.</summary>
    private const decimal JvmPercent = 25;

    /// <summary>The share that KC-058 allows.</summary>
    private const decimal MaxPercent = 75;

    public static HeapConverter Kafka { get; } = new(50, 5 * Gibibyte);

    public static HeapConverter ZooKeeper { get; } = new(75, 2 * Gibibyte);

    public static HeapConverter Connect { get; } = new(75, decimal.MaxValue);

    /// <summary>
    /// Returns whether an entry of <c>-XX</c> sizes the heap, so that it must not become a JVM option.
    /// </summary>
    public static bool IsHeapFlag(InputField flag) =>
        flag.Name is "MaxHeapSize" or "InitialHeapSize" || JvmOptionRules.IsRelativeHeapSize($"-XX:{flag.Name}");

    /// <param name="owner">The resource that a note names.</param>
    /// <returns>Null if the heap depends only on the memory of the Kubernetes node.</returns>
    public JsonNode? Convert(Conversion conversion, StrimziResource owner, InputField options, InputField resources)
    {
        var maximum = options["-XX"]["MaxHeapSize"].Or(options["-Xmx"]);
        var initial = options["-XX"]["InitialHeapSize"].Or(options["-Xms"]);
        if (SizeOf(maximum) is { } size)
        {
            var heap = maximum.As(size.ToString());
            initial.CarryWhereEqualTo(maximum);
            return heap;
        }

        maximum.Drop("the value must be a size such as 2g or 2048m");
        var limit = resources["limits"]["memory"];
        if (!limit.Exists)
        {
            conversion.Note(
                $"{owner} has pods without -Xmx and without a memory limit, whose heap depends on the Kubernetes node. "
                    + "The new heap follows from the memory request, or is Kafka's default. Check jvm.heap."
            );
        }

        if (Quantity.TryParse(limit.Or(resources["requests"]["memory"]).Text, out var memory))
            return Derive(memory.Value, options["-XX"], initial);
        return SizeOf(initial) is { Value: > Gibibyte } large ? initial.As(large.ToString()) : null;
    }

    private JsonNode? Derive(decimal memory, InputField flags, InputField initial)
    {
        var share = flags["MaxRAMPercentage"];
        var initialBytes = SizeOf(initial)?.Value ?? (memory * (PercentOf(flags["InitialRAMPercentage"]) / 100));
        var percent = PercentOf(share) ?? (initialBytes is null ? null : JvmPercent);
        if (percent is null)
            return Format(Math.Min(memory * (Percent / 100), MaxBytes));

        // The JVM raises its limit to an absolute initial size, but not to a relative one.
        var bytes = Math.Max(memory * (Math.Min(percent.Value, MaxPercent) / 100), SizeOf(initial)?.Value ?? 0);
        JsonNode heap = Format(bytes);
        if (percent > MaxPercent)
            share.Drop("the new heap is 75% of the memory, because the JVM needs the rest");
        else if (PercentOf(share) is not null)
            share.CarryTo(heap);
        return initialBytes == bytes ? initial.Or(flags["InitialRAMPercentage"]).CarryTo(heap) : heap;
    }

    /// <summary>Reads a size whose suffixes are powers of 1024, as in the JDK.</summary>
    private static Quantity? SizeOf(InputField field)
    {
        var size = JavaSize().Match(field.Text ?? "");
        var unit = size.Groups["unit"].Value.ToUpperInvariant();
        var text = size.Groups["number"].Value + (unit.Length > 0 ? $"{unit}i" : "");
        return size.Success && Quantity.TryParse(text, out var quantity) ? quantity : null;
    }

    private static decimal? PercentOf(InputField field) =>
        decimal.TryParse(field.Text, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var percent)
        && percent is > 0 and <= 100
            ? percent
            : null;

    private static string Format(decimal bytes) =>
        bytes % Gibibyte == 0
            ? string.Create(CultureInfo.InvariantCulture, $"{bytes / Gibibyte:0}Gi")
            : string.Create(CultureInfo.InvariantCulture, $"{decimal.Floor(bytes / Mebibyte):0}Mi");

    [GeneratedRegex(@"^(?<number>[0-9]+)(?<unit>[kKmMgG]?)\z", RegexOptions.ExplicitCapture)]
    private static partial Regex JavaSize();
}
