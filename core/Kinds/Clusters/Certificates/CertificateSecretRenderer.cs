using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Rendering;
using k8s.Models;

namespace GitOpsKafka.Core.Kinds.Clusters.Certificates;

/// <summary>
/// Renders the Secret that a certificate step writes. New keys come from the system's random number generator, and
/// everything else comes from the arguments. A CA key is always saved by an earlier step than anything that it signs.
/// </summary>
/// <param name="cluster">The cluster that owns the Secrets.</param>
/// <param name="uid">The UID of the live KafkaCluster.</param>
public sealed class CertificateSecretRenderer(KafkaCluster cluster, string uid, DesiredCertificates desired)
{
    private readonly ClusterIdentity _identity = new(cluster, uid);

    public SecretWrite Render(CertificateStep step, CertificateState state, DateTimeOffset now) =>
        step switch
        {
            CertificateStep.MakeAuthority make => RenderKeySecret(
                make.Kind,
                state.Of(make.Kind),
                CaFiles(make.UserProvided ?? CreateCa(make.Kind, state.Of(make.Kind), now)),
                request: desired.EntryForGeneratedCa(make.Kind)
            ),
            CertificateStep.NoteLostKey note => RenderKeySecret(
                note.Kind,
                state.Of(note.Kind),
                CaFiles(note.Certificate.Pem, key: null),
                request: desired.EntryForGeneratedCa(note.Kind)
            ),
            CertificateStep.PrepareAuthority prepare => RenderPreparedCa(prepare, state.Of(prepare.Kind), now),
            CertificateStep.PromoteAuthority promote => RenderPromotedCa(promote.Kind, state.Of(promote.Kind), now),
            CertificateStep.PublishTrust publish => RenderTrustSecret(publish, state.Of(publish.Kind), now),
            CertificateStep.IssueLeaves issue => RenderLeafSecret(issue.StatefulSet, issue.Leaves, state, now),
            CertificateStep.HandOutTrust trust => RenderLeafSecret(trust.StatefulSet, [], state, now),
            CertificateStep.TakeCertificates take => RenderLeafSecret(take.StatefulSet, [], state, now),
            _ => throw new System.Diagnostics.UnreachableException(),
        };

    private SecretWrite RenderPreparedCa(CertificateStep.PrepareAuthority step, LiveCa live, DateTimeOffset now)
    {
        var next = step.UserProvided ?? CreateCa(step.Kind, live, now);
        // If no certificate of an unusable CA is in use, for example because the CA has expired, a phased rotation
        // would protect nothing.
        if (live.UsableCa is null && live.OrphanedCertificates.IsEmpty)
            return RenderKeySecret(step.Kind, live, CaFiles(next), request: step.Request);

        // The files of the current CA stay unchanged, even if the CA is unusable, because a user may still fix it.
        var files = CaFiles(live.CertificateText, live.Key);
        files[CertificateSecrets.NextCertificateFile] = next.CertificatesPem;
        files[CertificateSecrets.NextKeyFile] = next.Key.Reveal();
        return RenderKeySecret(step.Kind, live, files, live.CrossSigned, step.Request);
    }

    private SecretWrite RenderPromotedCa(CaKind kind, LiveCa live, DateTimeOffset now) =>
        RenderKeySecret(kind, live, CaFiles(live.Next!), live.UsableCa?.CrossSign(live.Next!, now));

    private static Dictionary<string, string> CaFiles(CertificateAuthority ca) => CaFiles(ca.CertificatesPem, ca.Key);

    private static Dictionary<string, string> CaFiles(string certificates, PrivateKeyPem? key)
    {
        var files = new Dictionary<string, string>(StringComparer.Ordinal)
        {
            [CertificateSecrets.CertificateFile] = certificates,
        };
        if (key is not null)
            files[CertificateSecrets.KeyFile] = key.Reveal();
        return files;
    }

    /// <param name="request">
    /// The rotation request that the write handles, if any. A new Secret gets a new key anyway, so it handles the entry
    /// that the annotation already has.
    /// </param>
    private SecretWrite RenderKeySecret(
        CaKind kind,
        LiveCa live,
        Dictionary<string, string> files,
        Certificate? crossSigned = null,
        string? request = null
    )
    {
        if (crossSigned is not null)
            files[CertificateSecrets.CrossSignedFile] = crossSigned.Pem;
        var annotations = (request ?? live.HandledRequest) is { } handled
            ? new Dictionary<string, string> { [CertificateAnnotations.HandledRequests] = handled }
            : null;
        var name = CertificateSecrets.KeySecretName(desired.Cluster, kind);
        return new SecretWrite(
            BuildSecret(name, null, live.KeyVersion, annotations, files),
            IsNew: live.KeyVersion.Length == 0
        );
    }

    private SecretWrite RenderTrustSecret(CertificateStep.PublishTrust step, LiveCa live, DateTimeOffset now)
    {
        var isAdded = step.Certificates.Except(live.Trust ?? []).Any();
        var since = isAdded ? now : live.TrustedSince;
        var files = new Dictionary<string, string>(StringComparer.Ordinal)
        {
            [CertificateSecrets.CertificateFile] = string.Concat(
                step.Certificates.Select(certificate => certificate.Pem)
            ),
        };
        var name = CertificateSecrets.TrustSecretName(desired.Cluster, step.Kind);
        return new SecretWrite(BuildSecret(name, null, live.TrustVersion, TrustedSince(since), files), IsNew: false);
    }

    private SecretWrite RenderLeafSecret(
        string statefulSet,
        ImmutableArray<LeafRequest> requests,
        CertificateState state,
        DateTimeOffset now
    )
    {
        var live = state.Leaves[statefulSet];
        var group = desired.AllGroups.Single(nodes => nodes.StatefulSet == statefulSet);
        // A node that is being removed keeps its certificate until it expires, because the node may restart once more.
        // While no certificate can be issued, all nodes keep theirs.
        var leaves = requests.IsEmpty
            ? live.Pods
            : live.Pods.RemoveRange(
                live.Pods.Where(leaf => leaf.Value.Certificate.NotAfter <= now).Select(leaf => leaf.Key)
            );
        foreach (var leafRequest in requests)
            leaves = leaves.SetItem(
                leafRequest.Node.Pod,
                Issue(leafRequest.Node, statefulSet == desired.Operator?.StatefulSet, state.Cluster, now)
            );
        var files = new Dictionary<string, string>(StringComparer.Ordinal)
        {
            [CertificateSecrets.ClusterTrustFile] = NodeTrust.Of(group, desired, state, now),
            [CertificateSecrets.ClientsTrustFile] = state.Clients.TrustPem,
        };
        foreach (var (pod, leaf) in leaves)
        {
            (files[CertificateSecrets.KeystoreFile(pod)], files[CertificateSecrets.ChainFile(pod)]) = (
                leaf.RevealKeystore(),
                leaf.ChainPem
            );
            if (PreviousCertificatesPem(pod, leaf, live, now) is { Length: > 0 } previous)
                files[CertificateSecrets.PreviousCertificatesFile(pod)] = previous;
        }

        foreach (var (listener, certificate) in ListenerCertificates.Effective(group, state))
            files[CertificateSecrets.ListenerFile(listener)] = certificate.RevealKeystore();
        return new SecretWrite(
            BuildSecret(
                CertificateSecrets.LeafSecretName(statefulSet),
                RoleOf(statefulSet),
                live.Version,
                TrustedSince(FindTrustChange(live, state.Cluster, now)),
                files
            ),
            IsNew: false
        );
    }

    private static DateTimeOffset FindTrustChange(LiveLeafCertificates live, LiveCa ca, DateTimeOffset now)
    {
        if (!NodeTrust.IsCurrent(live.ClusterTrust, ca))
            return now;
        return live.TrustedSince > ca.TrustedSince ? live.TrustedSince : ca.TrustedSince;
    }

    private static Dictionary<string, string> TrustedSince(DateTimeOffset since) =>
        new(StringComparer.Ordinal)
        {
            [CertificateAnnotations.TrustedSince] = CertificateAnnotations.FormatTime(since),
        };

    /// <summary>
    /// Returns the previous certificates to keep for a node. They are needed only with internal TLS. See
    /// <see cref="CertificateRestarts"/>.
    /// </summary>
    private string PreviousCertificatesPem(
        string pod,
        IssuedCertificate leaf,
        LiveLeafCertificates live,
        DateTimeOffset now
    )
    {
        if (desired.Operator is null || pod == Principals.Operator || !live.Pods.TryGetValue(pod, out var last))
            return "";
        IEnumerable<Certificate> replaced = last.Certificate == leaf.Certificate ? [] : [last.Certificate];
        return string.Concat(
            replaced
                .Concat(live.Previous[pod])
                .Where(certificate => certificate.NotAfter > now)
                .Take(CertificateRestarts.MaxPreviousCertificates)
                .Select(certificate => certificate.Pem)
        );
    }

    private IssuedCertificate Issue(NodeNames holder, bool isOperator, LiveCa ca, DateTimeOffset now) =>
        isOperator
            ? CertificateIssuer.ForClient(ca.UsableCa!, ca.CrossSigned, holder.Pod, desired.Times.LeafLifetime, now)
            : CertificateIssuer.ForNode(ca.UsableCa!, ca.CrossSigned, holder, desired.Times.LeafLifetime, now);

    /// <summary>
    /// Generates a CA. A number in the name distinguishes the CAs of one cluster, because a cross-signed certificate
    /// between two CAs with the same name would be mistaken for a root. It exceeds the number of each CA that is still
    /// known. A CA without a number counts as the first one.
    /// </summary>
    private CertificateAuthority CreateCa(CaKind kind, LiveCa live, DateTimeOffset now)
    {
        var newest = live.Current is null ? 0 : NumberOf(live.Certificate);
        var generation = live.LastTrust.Select(NumberOf).Append(newest).Max() + 1;
        var name = CertificateSecrets.CaName(desired.Cluster, kind, generation);
        return CertificateAuthority.Create(name, desired.Times.CaLifetime, now);

        int NumberOf(Certificate? ca) => CertificateSecrets.GenerationOf(desired.Cluster, kind, ca) ?? 1;
    }

    private string? RoleOf(string statefulSet) =>
        _identity.Roles.FirstOrDefault(role => role.Name == statefulSet)?.Label;

    private KubeObject BuildSecret(
        string name,
        string? role,
        string version,
        Dictionary<string, string>? annotations,
        Dictionary<string, string> files
    )
    {
        var metadata = _identity.Metadata(name, role);
        metadata.Annotations = annotations;
        metadata.ResourceVersion = version.Length == 0 ? null : version;
        return Rendered.Object(
            ResourceType.Secrets,
            new V1Secret
            {
                Metadata = metadata,
                Type = "Opaque",
                Data = files.ToDictionary(
                    file => file.Key,
                    file => Encoding.UTF8.GetBytes(file.Value),
                    StringComparer.Ordinal
                ),
            }
        );
    }
}
