namespace GitOpsKafka.Tests.Support.Admission;

/// <summary>Mutates valid reviews at random for fuzz tests. The same seed produces the same sequence.</summary>
internal sealed class ReviewMutator(IReadOnlyList<string> validReviews, int seed)
{
    private static readonly byte[][] Values =
    [
        .. new[]
        {
            "null",
            "[]",
            "{}",
            "\"\"",
            "-1",
            "0",
            "1e999",
            "9223372036854775808",
            "true",
            "\"\\ud800\"",
            "\"\\u0000\\n\"",
            "\u00ff",
            "\"x\":1,",
            ",",
            "]",
            "[[[",
        }.Select(text => Encoding.UTF8.GetBytes(text)),
    ];

    private readonly byte[][] _validReviews = [.. validReviews.Select(text => Encoding.UTF8.GetBytes(text))];
    private readonly Random _random = new(seed);

    /// <summary>
    /// Returns the next input. One input in ten consists of random bytes instead of a mutated review.
    /// </summary>
    public byte[] Next()
    {
        if (_random.Next(10) == 0)
        {
            var noise = new byte[_random.Next(2000)];
            _random.NextBytes(noise);
            return noise;
        }

        var bytes = PickRandom(_validReviews).ToList();
        for (var edits = _random.Next(1, 4); edits > 0 && bytes.Count > 0; edits--)
            Edit(bytes, _random.Next(bytes.Count));
        return [.. bytes];
    }

    private void Edit(List<byte> bytes, int position)
    {
        switch (_random.Next(8))
        {
            case 0:
                bytes[position] = (byte)_random.Next(256);
                break;
            case 1:
                bytes.RemoveRange(position, Math.Min(_random.Next(1, 30), bytes.Count - position));
                break;
            case 2:
                bytes.InsertRange(position, PickRandom(Values));
                break;
            case 3:
                bytes.RemoveRange(position, bytes.Count - position);
                break;
            default:
                // This is the most frequent edit, because input that is still valid JSON reaches more of the code.
                ReplaceValue(bytes, position);
                break;
        }
    }

    /// <summary>Replaces the value after the next colon, sometimes with a value from another review.</summary>
    private void ReplaceValue(List<byte> bytes, int position)
    {
        if (FindValueAfter(bytes, position) is not { } target)
            return;
        var other = PickRandom(_validReviews).ToList();
        var value =
            _random.Next(4) == 0 && FindValueAfter(other, _random.Next(other.Count)) is { } borrowed
                ? other.GetRange(borrowed.Start, borrowed.Length)
                : [.. PickRandom(Values)];
        bytes.RemoveRange(target.Start, target.Length);
        bytes.InsertRange(target.Start, value);
    }

    private static (int Start, int Length)? FindValueAfter(List<byte> bytes, int position)
    {
        var colon = bytes.IndexOf((byte)':', position);
        var end = colon < 0 ? -1 : bytes.FindIndex(colon, b => b is (byte)',' or (byte)'}');
        return end < 0 ? null : (colon + 1, end - colon - 1);
    }

    private byte[] PickRandom(byte[][] candidates) => candidates[_random.Next(candidates.Length)];
}
