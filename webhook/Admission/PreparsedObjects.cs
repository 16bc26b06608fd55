using System.Buffers;
using System.Text.Json;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Rules;

namespace GitOpsKafka.Webhook.Admission;

/// <summary>
/// The objects of a review that need no full parse because the watch cache already has them. With every update, the API
/// server also sends the live object, with the same bytes as in the watch event, and an update changes few of its
/// fields. Parsing JSON is most of the cost of a review. Immutable.
/// </summary>
/// <param name="Old">The live object, or null if it is not cached or differs from the old object in the review.</param>
/// <param name="New">
/// The new object, which has no schema violations beyond those of the live object. Null if it must still be parsed.
/// </param>
/// <param name="NewJson">
/// The bytes of the new object in the review. They are valid only as long as the review is.
/// </param>
internal sealed record PreparsedObjects(CachedResource? Old, Resource? New, ReadOnlySequence<byte> NewJson)
{
    public static PreparsedObjects None { get; } = new(null, null, default);

    /// <param name="remainder">
    /// A buffer at least as long as the review. It receives the review without the extracted objects.
    /// </param>
    /// <param name="length">The number of bytes in the buffer.</param>
    public static PreparsedObjects Extract(
        ReadOnlySequence<byte> review,
        IRelatedResources related,
        Span<byte> remainder,
        out int length
    )
    {
        review.CopyTo(remainder);
        length = (int)review.Length;
        try
        {
            var search = new ReviewScanner(remainder[..length], related);
            if (!search.Scan())
                return None;
            // Replace the later object first, because each replacement shifts the bytes that follow it.
            length = ReplaceWithNull(remainder[..length], search.OldRange);
            if (search.New is not null)
                length = ReplaceWithNull(remainder[..length], search.NewRange);
            var (start, size) = search.NewRange.GetOffsetAndLength((int)review.Length);
            return new PreparsedObjects(search.Live, search.New, review.Slice(start, size));
        }
        catch (Exception exception) when (exception is JsonException or InvalidOperationException)
        {
            // The full parse reports the error.
            return None;
        }
    }

    /// <param name="part">The range of an object with at least one field.</param>
    private static int ReplaceWithNull(Span<byte> review, Range part)
    {
        var token = "null"u8;
        token.CopyTo(review[part]);
        var tail = review[part.End..];
        tail.CopyTo(review[(part.Start.Value + token.Length)..]);
        return part.Start.Value + token.Length + tail.Length;
    }
}
