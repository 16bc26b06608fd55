using System.Buffers;
using GitOpsKafka.Clients.Kubernetes;

namespace GitOpsKafka.Webhook.Admission;

/// <summary>
/// Turns the bytes of an AdmissionReview into a response, independently of the HTTP server. It depends only on the
/// clock and the cached related resources. Thread-safe.
/// </summary>
/// <param name="getRelated">
/// Returns a snapshot of the related resources. It is called once per review, because a change during validation could
/// make an existing violation look new.
/// </param>
public sealed class AdmissionReviewer(Func<IRelatedResources> getRelated, UpdatePreview preview, TimeProvider time)
{
    /// <summary>
    /// The maximum size of a review in bytes: 3 MiB each for the object and the old object, which is the API server's
    /// own limit, and 1 MiB for the rest.
    /// </summary>
    public const int MaxReviewBytes = 7 << 20;

    /// <summary>The namespace in which GitOpsKafka is installed. It has the account of the workers.</summary>
    public string InstallNamespace { get; init; } = "gitopskafka";

    /// <summary>The user name of the workers that run outside that namespace; empty if there are none.</summary>
    public string WorkerUser { get; init; } = "";

    /// <summary>Returns the cached objects, or null if they may be stale.</summary>
    public Func<ObservedState?> Observe { get; init; } = static () => null;

    /// <summary>
    /// Validates the object in a review. It never throws because of the review's content: an unreadable review gets
    /// status 400 or 413.
    /// </summary>
    public ReviewResponse Review(ReadOnlySequence<byte> review) =>
        Review(review, request => Decide(request, Identify(request)));

    /// <summary>Validates a review again for a user who has the <see cref="ReviewResponse.Access"/>.</summary>
    internal ReviewResponse ReviewAsAdministrator(ReadOnlySequence<byte> review) =>
        Review(review, request =>
            Decide(request, MayBeRenamedWorker(request) ? Requester.Worker : Requester.Administrator)
        );

    /// <summary>
    /// Returns the edits to make to the object before it is validated and persisted. Errors are handled as in
    /// <see cref="Review(ReadOnlySequence{byte})"/>.
    /// </summary>
    public static ReviewResponse ReviewForDefaults(ReadOnlySequence<byte> review) =>
        Review(review, request => Mutate(request, []));

    /// <summary>Like <see cref="ReviewForDefaults"/>, and also undoes a user's writes of worker annotations.</summary>
    public ReviewResponse ReviewForMutation(ReadOnlySequence<byte> review) => Review(review, request =>
        {
            var reverts = Identify(request) == Requester.User ? WorkerMetadata.RevertAnnotations(request) : [];
            return Mutate(request, reverts) with { Access = reverts.Count > 0 ? AdministratorAccess(request) : null };
        });

    /// <summary>
    /// Rejects a review that is too large. If the first bytes contain the UID, the response is a regular denial,
    /// because an HTTP error counts as a failed call, which the failure policy may ignore.
    /// </summary>
    /// <param name="start">The first bytes of the review.</param>
    public static ReviewResponse RejectTooLarge(ReadOnlySequence<byte> start)
    {
        const string Message = "the AdmissionReview is larger than 7 MiB";
        return ReviewParser.ReadUid(start.Slice(0, Math.Min(start.Length, 4096))) is { Length: > 0 } uid
            ? new ReviewResponse(200, ResponseWriter.WriteTooLarge(uid, Message), null)
            : ReviewResponse.OfText(413, Message);
    }

    private static ReviewResponse Review(ReadOnlySequence<byte> review, Func<ReviewRequest, ReviewResponse> handle)
    {
        if (review.Length > MaxReviewBytes)
            return RejectTooLarge(review);
        try
        {
            using var document = JsonDocument.Parse(review);
            var (request, problem) = ReviewParser.Read(document.RootElement);
            return request is null ? ReviewResponse.OfText(400, problem!) : handle(request);
        }
        catch (JsonException exception)
        {
            return ReviewResponse.OfText(
                400,
                $"malformed AdmissionReview: invalid JSON at line {exception.LineNumber + 1}, byte "
                    + $"{exception.BytePositionInLine + 1}"
            );
        }
        catch (InvalidOperationException exception)
            when (exception.InnerException is DecoderFallbackException
                || exception.Source == "System.Text.Json.Rethrowable"
            )
        {
            return ReviewResponse.OfText(400, "malformed AdmissionReview: it contains invalid Unicode");
        }
    }

    /// <summary>Any client can use the worker's field manager, but not its identity.</summary>
    private Requester Identify(ReviewRequest request)
    {
        if (
            request.User == $"system:serviceaccount:{InstallNamespace}:gitopskafka-worker"
            || (WorkerUser.Length > 0 && request.User == WorkerUser)
        )
            return Requester.Worker;

        // The API server allows this group everything.
        return request.Groups.Contains("system:masters") ? Requester.Administrator : Requester.User;
    }

    /// <summary>An overlay can rename the account of the workers. Its permissions then identify it.</summary>
    private bool MayBeRenamedWorker(ReviewRequest request) =>
        request.User.StartsWith($"system:serviceaccount:{InstallNamespace}:", StringComparison.Ordinal);

    /// <summary>A tenant may have every permission in its own namespace, but has none in the installation's.</summary>
    private AccessReview AdministratorAccess(ReviewRequest request) =>
        new(
            request.User,
            request.Groups,
            request.KnownKind is null ? "create" : "patch",
            request.KnownKind?.Type ?? ResourceType.KafkaOperations,
            InstallNamespace
        )
        {
            IsLocal = true,
            Subresource = request.KnownKind is null ? "" : "status",
            Extra = request.UserExtra.ValueKind == JsonValueKind.Object ? request.UserExtra.Clone() : null,
        };

    private ReviewResponse Decide(ReviewRequest request, Requester requester)
    {
        var decision = ContainerDeletions.IsRequestedBy(request)
            ? ContainerDeletions.Decide(request, requester, Observe(), time.GetUtcNow())
            : new AdmissionValidator(getRelated(), preview, time, requester).Decide(request);
        var summary = Summarize(request, decision) with { Event = AdmissionAuditEvent.Create(request, decision) };
        var needsAccess =
            requester == Requester.User
            && !decision.IsAllowed
            && (request.KnownKind is not null || OperationRecords.IsWrittenBy(request))
            && (
                MayBeRenamedWorker(request)
                || decision.Violations.Any(violation => violation.RuleId == WorkerMetadata.RuleId)
            );
        return new ReviewResponse(200, ResponseWriter.Write(request, decision), summary)
        {
            Access = needsAccess ? AdministratorAccess(request) : null,
        };
    }

    private static ReviewResponse Mutate(ReviewRequest request, List<PatchOperation> reverts)
    {
        var patch = reverts.Concat(WorkerMetadata.RestoreSpec(request)).Concat(DecisionRecords.RecordUser(request));
        string[]? warnings = reverts.Count > 0 ? [WorkerMetadata.RevertWarning] : null;
        return new ReviewResponse(
            200,
            ResponseWriter.WriteDefaults(request.Uid, [.. patch], warnings),
            Summarize(request, AdmissionDecision.Allow) with
            {
                IsDefaulting = true,
            }
        );
    }

    private static ReviewSummary Summarize(ReviewRequest request, AdmissionDecision decision) =>
        new(
            request.Operation,
            KindLabel(request),
            request.Namespace,
            request.Name,
            decision.IsAllowed,
            request.IsDryRun,
            [.. decision.Violations.Select(violation => (violation.RuleId, violation.Severity))]
        );

    /// <summary>Returns the kind for metric labels. Unknown kinds share one label value.</summary>
    private static string KindLabel(ReviewRequest request) =>
        request.SubResource == "scale" ? "Scale" : request.KnownKind?.Type.Kind ?? "other";
}
