using System.Buffers;
using System.Runtime.InteropServices;

namespace GitOpsKafka.Core.Objects;

/// <summary>
/// The <c>managedFields</c> of a cached resource. They take a third of the memory of a topic, and most topics differ
/// only in their times, so resources with the same managers and fields share the rest. Immutable and thread-safe.
/// </summary>
public sealed class SharedManagedFields
{
    /// <summary>A table of a fixed size, in which a value replaces the previous one in its slot.</summary>
    private static readonly Shared?[] Slots = new Shared?[1024];

    private readonly Shared _shared;
    private readonly string?[] _times;

    /// <param name="entries">The entries, which may belong to a pooled document.</param>
    public SharedManagedFields(IReadOnlyList<JsonElement> entries)
    {
        _times = [.. entries.Select(entry => entry.Text("time") is { } time ? SharedText.Of(time) : null)];
        var json = new ArrayBufferWriter<byte>(1024);
        json.Write("["u8);
        foreach (var entry in entries)
        {
            if (json.WrittenCount > 1)
                json.Write(","u8);
            WriteWithoutTime(entry, json);
        }

        json.Write("]"u8);
        _shared = Share(json.WrittenSpan);
    }

    /// <summary>The array of the entries, in which each time is null.</summary>
    internal JsonElement WithoutTimes => _shared.Json;

    /// <summary>Returns the original entries.</summary>
    internal JsonArray ToNode()
    {
        var entries = JsonArray.Create(WithoutTimes)!.DeepClone().AsArray();
        foreach (var (entry, time) in entries.Zip(_times))
        {
            if (time is not null)
                entry!["time"] = time;
        }

        return entries;
    }

    private static void WriteWithoutTime(JsonElement entry, ArrayBufferWriter<byte> json)
    {
        var source = JsonMarshal.GetRawUtf8Value(entry);
        if (entry.At("time") is not { ValueKind: JsonValueKind.String } time)
        {
            json.Write(source);
            return;
        }

        var value = JsonMarshal.GetRawUtf8Value(time);
        _ = source.Overlaps(value, out var start);
        json.Write(source[..start]);
        json.Write("null"u8);
        json.Write(source[(start + value.Length)..]);
    }

    private static Shared Share(ReadOnlySpan<byte> json)
    {
        var hash = new HashCode();
        hash.AddBytes(json);
        ref var slot = ref Slots[(uint)hash.ToHashCode() % Slots.Length];
        return slot is { } known && JsonMarshal.GetRawUtf8Value(known.Json).SequenceEqual(json)
            ? known
            : slot = new Shared(JsonElement.Parse(json));
    }

    private sealed record Shared(JsonElement Json);
}
