using System.Buffers;
using System.Text.Json;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Rules;

namespace GitOpsKafka.Webhook.Admission;

/// <summary>
/// What need not be read of a review, for it is known. With every update API servers send the stored object as well, byte for byte as a watch told of it, and
/// an update changes few of its fields. Reading JSON is most of what a review costs. Immutable.
/// </summary>
/// <param name="Old">The stored object; null when the review has another one, or that is not known here.</param>
/// <param name="New">The new object, whose structure has no fault that the stored one has not; null when it is still to be read.</param>
/// <param name="NewJson">Its bytes in the review, and valid as long as that.</param>
internal sealed record KnownParts(StoredResource? Old, Resource? New, ReadOnlySequence<byte> NewJson)
{
    public static KnownParts None { get; } = new(null, null, default);

    /// <param name="rest">As long as the review at least; gets what is left of it without those parts.</param>
    /// <param name="length">In bytes, of what is left.</param>
    public static KnownParts LeaveOut(ReadOnlySequence<byte> review, INeighbours neighbours, Span<byte> rest, out int length)
    {
        review.CopyTo(rest);
        length = (int)review.Length;
        try
        {
            var search = new KnownSearch(rest[..length], neighbours);
            if (!search.Run())
                return None;
            // From the end to the start: each moves what follows it.
            length = Blank(rest[..length], search.OldPlace);
            if (search.New is not null)
                length = Blank(rest[..length], search.NewPlace);
            var (start, size) = search.NewPlace.GetOffsetAndLength((int)review.Length);
            return new KnownParts(search.Stored, search.New, review.Slice(start, size));
        }
        catch (Exception failure) when (failure is JsonException or InvalidOperationException)
        {
            // Whoever reads all of it says what is wrong.
            return None;
        }
    }

    /// <param name="part">An object with a field at least.</param>
    private static int Blank(Span<byte> review, Range part)
    {
        var token = "null"u8;
        token.CopyTo(review[part]);
        var rest = review[part.End..];
        rest.CopyTo(review[(part.Start.Value + token.Length)..]);
        return part.Start.Value + token.Length + rest.Length;
    }
}
