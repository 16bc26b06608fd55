using System.Buffers;
using System.Text;
using System.Text.Json;
using GitOpsKafka.Platform.Rules;

namespace GitOpsKafka.Webhook.Admission;

/// <summary>
/// Review bytes → answer bytes, without a server around it. Pure but for the clock and the objects that are known beside; thread-safe.
/// </summary>
/// <param name="neighbours">The other objects as they are now. Asked once for each review: what changes while rules look would make an old fault a new one.</param>
public sealed class AdmissionReviewer(Func<INeighbours> neighbours, UpdatePreview preview, TimeProvider time)
{
    /// <summary>Largest review in bytes: object and old object of 3 MiB each, the API server's own limit, and 1 MiB for the rest.</summary>
    public const int MaximumBytes = 7 << 20;

    internal const int MaximumDepth = 64;

    /// <summary>The verdict of the rules. Never throws for what is in the review: what cannot be read is answered with 400 or 413.</summary>
    public AdmissionAnswer Answer(ReadOnlySequence<byte> review)
    {
        var known = neighbours();
        return Answer(review, known, request => Decide(request, known));
    }

    /// <summary>What is added to the object before it is judged and stored; else as <see cref="Answer(ReadOnlySequence{byte})"/>.</summary>
    public static AdmissionAnswer AnswerWithDefaults(ReadOnlySequence<byte> review) => Answer(review, NoNeighbours.Instance, AddDefaults);

    /// <summary>A refusal that carries the uid where the first bytes hold it: a bare error would count as a failed call, which policy may let pass.</summary>
    /// <param name="start">The first bytes of the review.</param>
    public static AdmissionAnswer TooLarge(ReadOnlySequence<byte> start)
    {
        const string Message = "the AdmissionReview is larger than 7 MiB";
        return ReviewParser.Uid(start.Slice(0, Math.Min(start.Length, 4096))) is { Length: > 0 } uid
            ? new AdmissionAnswer(200, ResponseWriter.WriteTooLarge(uid, Message), null)
            : Refuse(413, Message);
    }

    private static AdmissionAnswer Answer(ReadOnlySequence<byte> review, INeighbours neighbours, Func<ReviewRequest, AdmissionAnswer> answer)
    {
        if (review.Length > MaximumBytes)
            return TooLarge(review);
        var buffer = ArrayPool<byte>.Shared.Rent((int)review.Length);
        try
        {
            var known = KnownParts.LeaveOut(review, neighbours, buffer, out var length);
            using var document = JsonDocument.Parse(buffer.AsMemory(0, length), new JsonDocumentOptions { MaxDepth = MaximumDepth });
            var (request, problem) = ReviewParser.Read(document.RootElement, known);
            return request is null ? Refuse(400, problem!) : answer(request);
        }
        catch (JsonException failure)
        {
            return Refuse(400, $"malformed AdmissionReview: no JSON at line {failure.LineNumber + 1}, byte {failure.BytePositionInLine + 1}");
        }
        catch (InvalidOperationException failure) when (failure.InnerException is DecoderFallbackException || failure.Source == "System.Text.Json.Rethrowable")
        {
            return Refuse(400, "malformed AdmissionReview: it holds text that is not Unicode");
        }
        finally
        {
            ArrayPool<byte>.Shared.Return(buffer);
        }
    }

    private AdmissionAnswer Decide(ReviewRequest request, INeighbours known)
    {
        var decision = new Judge(known, preview, time).Decide(request);
        var facts = new AdmissionFacts(
            request.Operation, KindLabel(request), request.Namespace, request.Name, decision.IsAllowed, request.IsDryRun,
            [.. decision.Violations.Select(violation => (violation.RuleId, violation.Severity))])
        { Event = JudgedEvent.Of(request, decision) };
        return new AdmissionAnswer(200, ResponseWriter.Write(request, decision), facts);
    }

    private static AdmissionAnswer AddDefaults(ReviewRequest request)
    {
        var facts = new AdmissionFacts(request.Operation, KindLabel(request), request.Namespace, request.Name, IsAllowed: true, request.IsDryRun, []) { IsDefaulting = true };
        return new AdmissionAnswer(200, ResponseWriter.WriteDefaults(request.Uid, Defaults.PatchFor(request)), facts);
    }

    /// <summary>Kinds become labels of metrics: only those we know.</summary>
    private static string KindLabel(ReviewRequest request) => request.SubResource == "scale" ? "Scale" : request.KnownKind?.Type.Kind ?? "other";

    private static AdmissionAnswer Refuse(int statusCode, string line) => new(statusCode, Encoding.UTF8.GetBytes(line), null);
}
