namespace GitOpsKafka.Core.Balancing;

/// <summary>Formats byte counts for display.</summary>
public static class ByteSize
{
    private static readonly string[] Units = ["B", "KiB", "MiB", "GiB", "TiB", "PiB", "EiB"];

    /// <summary>Formats a byte count with a binary unit, such as <c>12.3 GiB</c>.</summary>
    public static string Format(double bytes)
    {
        var unit = 0;
        for (; Math.Abs(bytes) >= 1024 && unit < Units.Length - 1; unit++)
            bytes /= 1024;
        return $"{bytes:0.#} {Units[unit]}";
    }

    public static string FormatRate(double bytesPerSecond) => $"{Format(bytesPerSecond)}/s";
}
