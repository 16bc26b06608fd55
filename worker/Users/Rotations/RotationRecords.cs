using System.Net;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Core.Kinds.Users.Logins;
using GitOpsKafka.Core.Kinds.Users.Rendering;
using GitOpsKafka.Core.Kinds.Users.Rotations;
using GitOpsKafka.Core.Operations;
using GitOpsKafka.Worker.Operations;

namespace GitOpsKafka.Worker.Users.Rotations;

/// <summary>
/// Decides from the records and the Secret of a user whether a change rotates its credential, and stores the results.
/// Only the rotation itself waits for a record. Thread-safe. See decision 0021.
/// </summary>
internal sealed class RotationRecords(
    IKubernetesApi kubernetes,
    OperationRunner runner,
    OperationRecorder recorder,
    CredentialReconciler credentials,
    CertificateNames certificateNames,
    UserHistories histories,
    TimeProvider time,
    ILogger<RotationRecords> logger
)
{
    /// <summary>Adds the records from which the plan of a change finds its rotation.</summary>
    public async Task<ObservedState> AddToAsync(
        ObservedState observed,
        KafkaUser user,
        KubeObject? live,
        CancellationToken cancellationToken
    )
    {
        if (live is not null && RotationOperation.FindInterrupted(live, recorder.Cached) is { } interrupted)
            observed = observed.With(interrupted.Live!);
        if (RotationOperation.FindUnreported(user, live) is not { } value)
            return observed;
        try
        {
            var (_, record) = await FindAsync(user, live, value, cancellationToken);
            return record is null ? observed : observed.WithView(user.Key, record);
        }
        catch (KubernetesApiException)
        {
            // The change must still write the ACLs. The rotation reads its record again before it starts.
            return observed;
        }
    }

    /// <summary>Sets the rotation of a step, and marks its record as running.</summary>
    /// <returns>Why the rotation cannot start, or that the step must be repeated; otherwise null.</returns>
    public async Task<StepResult?> BeginAsync(
        UserRun run,
        ClientAccess access,
        KafkaPasswords inKafka,
        CancellationToken cancellationToken
    )
    {
        run.Rotation = null;
        run.IsRotationRequested = false;
        run.Operation = null;
        var live = run.Resource.Live!;
        var user = ResourceJson.Read<KafkaUser>(live.Json);
        var interrupted = RotationOperation.FindInterrupted(live, recorder.Cached)?.Spec.Request;
        var value = live.Annotation(MetadataKeys.Rotate) ?? interrupted;
        if (value is null || user.Spec.Authentication is null)
            return null;

        var own = await kubernetes.GetAsync(UserSecrets.KeyOf(user), cancellationToken);
        var secret = await credentials.FindStoredSecretAsync(user, own, cancellationToken);
        var stored = RotationSecrets.Read(user, secret);
        var handled = secret is null ? live.Status.Rotation : secret.Annotation(MetadataKeys.Rotate);
        // A first credential satisfies every request. A missing Secret and status do not prove that it is the first.
        var isFirst = stored is null && live.Status.UserName is null && inKafka.Iterations.Count == 0;
        if (isFirst && CertificateNames.MayBeRenamed(user, access))
            isFirst =
                (await histories.ReadAsync(user, cancellationToken)).Certificates.Count == 0
                && (await certificateNames.FindGrantedAsync(live, cancellationToken)).Count == 0;
        var isSatisfied = value == handled || isFirst;
        if (isSatisfied)
            run.Rotation = value;
        try
        {
            var (request, record) = await FindAsync(user, live, value, cancellationToken);
            var isDue = isSatisfied ? record is { IsFinished: false } : !request.IsConcludedBy(record);
            if (isDue)
                return await AdvanceAsync(request);
            if (interrupted is not null && interrupted != value)
                return await AdvanceAsync(request with { Id = interrupted });

            run.IsRotationRequested = !isSatisfied && await IsRevokedAsync(user, stored, access, cancellationToken);
            if (run.IsRotationRequested || stored is null)
                run.Rotation = value;
            return null;
        }
        catch (KubernetesApiException failure)
        {
            var message = $"the rotation {value} waits for its record: {failure.Message}";
            return isSatisfied ? null : new StepResult.Requeue(OperationRunner.RecordUnavailable, message);
        }

        async Task<StepResult?> AdvanceAsync(OperationRequest due)
        {
            var (result, _) = await runner.AdvanceAsync(
                run,
                due,
                async operation =>
                {
                    await StartAsync(run, operation, stored, handled, cancellationToken);
                    return new Outcome.Unchanged();
                },
                cancellationToken
            );
            return result is Outcome.Unchanged ? null : result;
        }
    }

    /// <summary>Gives a value that the Secret has handled a record if it has none, so that a revert rotates nothing.</summary>
    /// <param name="isNew">Whether the resource has come with the value.</param>
    public async Task RememberAsync(KubeObject live, string handled, bool isNew, CancellationToken cancellationToken)
    {
        if (RotationOperation.Instance.RecordsOf(live, recorder.Cached).Any(record => record.Spec.Request == handled))
            return;
        var user = ResourceJson.Read<KafkaUser>(live.Json);
        var result = isNew
            ? new KafkaOperationStatus { Phase = OperationPhase.Skipped, Message = "the resource was created with it" }
            : new KafkaOperationStatus { Phase = OperationPhase.Succeeded };
        try
        {
            var (request, record) = await FindAsync(user, live, handled, cancellationToken);
            var origin = RequestOrigin.Automatic("the Secret has handled the value");
            if (record is null)
                await recorder.OpenAsync(
                    request with
                    {
                        KnownResult = result,
                    },
                    origin,
                    changeId: null,
                    cancellationToken
                );
        }
        catch (Exception failure) when (failure is KubernetesApiException or ServerApiException)
        {
            // The Secret keeps the value, so the next change or rotation tries again.
            if (failure is not KubernetesApiException { IsConflict: true })
                logger.OperationNotRecorded(failure, live.Key);
        }
    }

    /// <summary>Stores what a step has achieved. Call it after the status reports the credential.</summary>
    public async Task CompleteAsync(UserRun run, CredentialInfo? credential, CancellationToken cancellationToken)
    {
        if (run.Operation is not { } operation || credential?.Rotation != operation.Record.Spec.Request)
            return;
        try
        {
            if (credential.Names?.Previous is null)
            {
                await operation.FinishAsync(OperationPhase.Succeeded, message: null, cancellationToken);
                // The grace period of an earlier rotation has ended too.
                await recorder.UpdateAsync(
                    RotationOperation.Instance,
                    run.Resource.Live!,
                    recorder.Cached,
                    cancellationToken
                );
            }
            else if (operation.Status.State is null)
                await operation.MarkRunningAsync(RotationOperation.Issued, cancellationToken);
        }
        catch (KubernetesApiException failure)
        {
            // The loop of the records finds the same results in the status.
            if (!failure.IsConflict)
                logger.OperationNotRecorded(failure, run.Resource.Key);
        }
    }

    /// <summary>Compares the Secret of a user without a change with the records of its rotations.</summary>
    /// <exception cref="KubernetesApiException">The Secret is from before a rotation that has a result.</exception>
    public async Task ReviewAsync(
        KubeObject live,
        RotationState stored,
        ClientAccess access,
        CancellationToken cancellationToken
    )
    {
        if (stored is { Request: { } handled, Previous: null } && handled == live.Status.Rotation)
            await RememberAsync(live, handled, isNew: false, cancellationToken);
        if (live.Annotation(MetadataKeys.Rotate) is not { } value || value == stored.Request)
            return;
        var user = ResourceJson.Read<KafkaUser>(live.Json);
        try
        {
            var (request, record) = await FindAsync(user, live, value, cancellationToken);
            if (request.IsConcludedBy(record) && await IsRevokedAsync(user, stored, access, cancellationToken))
                throw new KubernetesApiException(
                    HttpStatusCode.Forbidden,
                    stored.Credential is UserCredential.WithPassword
                        ? KafkaPasswords.PasswordOutdated
                        : NewerCertificates.CertificateOutdated,
                    $"{UserSecrets.KeyOf(user)} has a revoked credential, as after a restore; the worker repeats the rotation {value}"
                );
        }
        catch (ServerApiException)
        {
            // A certificate must be renewed while Kafka is unavailable. The next change repeats this check.
        }
    }

    /// <summary>Lets the step rotate for a record, unless it must wait for the end of a grace period.</summary>
    /// <param name="handled">The last value that the Secret has handled, or null.</param>
    private async Task StartAsync(
        UserRun run,
        TrackedOperation operation,
        RotationState? stored,
        string? handled,
        CancellationToken cancellationToken
    )
    {
        var live = run.Resource.Live!;
        var value = operation.Record.Spec.Request;
        if (operation.Record.IsWaiting)
        {
            // A rotation is the remedy for an outdated Secret, whose grace period does not count.
            var user = ResourceJson.Read<KafkaUser>(live.Json);
            if (stored?.Previous?.ValidUntil(user) > time.GetUtcNow() && !live.IsConditionTrue("Stalled"))
                return;
            if (handled is not null)
                await RememberAsync(live, handled, isNew: false, cancellationToken);
            await SettleEarlierAsync(live, cancellationToken);
            await operation.MarkRunningAsync(state: null, cancellationToken);
        }

        run.Operation = operation;
        run.Rotation = value;
        run.IsRotationRequested = value != handled || value != live.Status.Rotation;
    }

    /// <summary>Stores what is known about the running rotations, before the next one replaces their value.</summary>
    private async Task SettleEarlierAsync(KubeObject live, CancellationToken cancellationToken)
    {
        var records = await OperationStore.ListAsync(kubernetes, live, cancellationToken);
        foreach (var record in records.Values.Select(KafkaOperation.Read))
        {
            if (
                record is not { IsRunning: true, Status.State: null }
                || record.Spec.Type != RotationOperation.Instance.Name
            )
                continue;
            var earlier = recorder.Track(record);
            // The Secret gets a generated password before Kafka does, so only the status confirms a rotation.
            if (RotationOperation.IsIssued(record, live))
                await earlier.MarkRunningAsync(RotationOperation.Issued, cancellationToken);
            else
                await earlier.FinishAsync(OperationPhase.Unconfirmed, "another value replaced it", cancellationToken);
        }
    }

    /// <summary>
    /// Returns whether the history lists the credential in a Secret. That distinguishes a Secret from before a rotation
    /// from a revert of the annotation, because both have another value than the Secret.
    /// </summary>
    private async Task<bool> IsRevokedAsync(
        KafkaUser user,
        RotationState? stored,
        ClientAccess access,
        CancellationToken cancellationToken
    )
    {
        if (stored is null)
            return false;
        var history = await histories.ReadAsync(user, cancellationToken);
        return stored.Credential is UserCredential.WithPassword { Password: var password }
            ? PasswordVerifier.IsRevoked(user, history, password)
            : CertificateNames.MayBeRenamed(user, access) && history.HasCertificate(stored.UserName);
    }

    /// <returns>The request of a value, and its latest record unless there is none or it is invalid.</returns>
    private async Task<(OperationRequest Request, KafkaOperation? Record)> FindAsync(
        KafkaUser user,
        KubeObject? live,
        string value,
        CancellationToken cancellationToken
    )
    {
        var clusterId = await histories.ReadClusterIdAsync(user, cancellationToken);
        var request = RotationOperation.RequestOf(user, live, value, clusterId);
        var latest = await recorder.ReadLatestAsync(request, cancellationToken);
        return (request, latest is null ? null : KafkaOperation.Read(latest));
    }
}
