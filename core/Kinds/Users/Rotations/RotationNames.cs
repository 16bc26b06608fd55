using System.Text.RegularExpressions;
using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Core.Kinds.Users.Logins;

namespace GitOpsKafka.Core.Kinds.Users.Rotations;

/// <summary>
/// The names in Kafka of a user with graceful rotation (decision 0021). Passwords alternate between the user's own name
/// and that name with the suffix <c>_alt</c>. Each rotated certificate gets a suffix that is never used again, because
/// Kafka cannot revoke a certificate. Pure.
/// </summary>
public static partial class RotationNames
{
    /// <summary>The length of the suffix of a certificate name: an underscore and 8 hexadecimal digits.</summary>
    internal const int CertificateSuffixLength = 9;

    /// <summary>
    /// Returns whether the user has graceful rotation, or has a credential under another name than its own.
    /// </summary>
    public static bool AreUsedBy(KafkaUser user, CredentialsStatus? status) =>
        user.Spec.Authentication?.Rotation is not null || status is not null;

    /// <summary>Returns the name of every second password.</summary>
    public static string AlternateOf(string userName) => $"{userName}_alt";

    /// <summary>
    /// Returns whether a name belongs to the user. Every name from a Secret or a status must pass this check. Otherwise
    /// permission to edit a Secret would be permission to set the password of any user.
    /// </summary>
    public static bool IsNameOf(string userName, string? name) =>
        name == userName || (name is not null && WithoutSuffix(name) == userName);

    /// <summary>Returns the user whose rotated certificate can have a name, or null if the name has no such suffix.</summary>
    public static string? FindCertificateOwner(string name) =>
        WithoutSuffix(name) is var owner && name.Length - owner.Length == CertificateSuffixLength ? owner : null;

    /// <summary>Returns whether a name is reserved for the rotation of a user and differs from its own name.</summary>
    public static bool IsClaimedBy(KafkaUser user, string name) =>
        name != user.UserName && AreUsedBy(user, user.Status?.Credentials) && IsNameOf(user.UserName, name);

    /// <summary>Returns the name that the credential in the Secret has according to the status.</summary>
    public static string Active(KafkaUser user, CredentialsStatus? status) =>
        IsNameOf(user.UserName, status?.ActiveUserName) ? status!.ActiveUserName! : user.UserName;

    /// <summary>Returns the name for the credential that follows the current one.</summary>
    public static string Next(KafkaUser user, RotationState current)
    {
        if (user.Spec.Authentication?.Rotation is null)
            return user.UserName;
        if (current.Credential is not UserCredential.WithCertificate { Issued: var issued })
            return current.UserName == user.UserName ? AlternateOf(user.UserName) : user.UserName;
        return SuccessorOf(user, issued);
    }

    /// <summary>Derives a name from the current certificate, so that an attempt after a crash chooses the same one.</summary>
    public static string SuccessorOf(KafkaUser user, IssuedCertificate current) =>
        WithSuffix(user, current.Certificate.Pem);

    /// <summary>
    /// Returns whether a user without graceful rotation must leave a name. A certificate keeps its suffix, because a
    /// revoked one has the user's own name.
    /// </summary>
    public static bool MustReturnFrom(KafkaUser user, string name) =>
        user.Spec.Authentication is { Rotation: null, Type: var type }
        && name != user.UserName
        && (type != ListenerAuthenticationType.Mtls || name == AlternateOf(user.UserName));

    /// <summary>Returns names for a certificate that no earlier resource had. Each attempt gets the same ones.</summary>
    public static IEnumerable<string> Unused(KafkaUser user, string uid) =>
        Enumerable
            .Range(0, int.MaxValue)
            .Select(number => WithSuffix(user, string.Create(CultureInfo.InvariantCulture, $"{uid}/{number}")));

    public static bool FitsCertificateSuffix(KafkaUser user) =>
        user.UserName.Length + CertificateSuffixLength <= DistinguishedNames.MaxCommonNameLength;

    /// <summary>
    /// Returns the names that must have the user's ACLs and quotas. Both names of a password keep them between
    /// rotations, so that a connection which authenticated with the previous password keeps working.
    /// </summary>
    /// <param name="inUse">The names that have a valid credential or are about to get one. Null is ignored.</param>
    public static ImmutableSortedSet<string> Granted(KafkaUser user, params string?[] inUse)
    {
        var names = inUse.OfType<string>().ToImmutableSortedSet(StringComparer.Ordinal);
        return user.Spec.Authentication is { Type: ListenerAuthenticationType.ScramSha512, Rotation: not null }
            ? names.Add(user.UserName).Add(AlternateOf(user.UserName))
            : names;
    }

    /// <summary>Returns every name under which Kafka may have a password, ACLs or quotas of the user.</summary>
    public static ImmutableSortedSet<string> Managed(KafkaUser user, CredentialsStatus? status) =>
        Granted(user, user.UserName).Union(Recorded(user.UserName, status));

    /// <summary>Returns the names that the status lists for a user.</summary>
    public static IEnumerable<string> Recorded(string userName, CredentialsStatus? status) =>
        (status?.UserNames ?? []).Where(name => IsNameOf(userName, name));

    /// <summary>Returns the user as if it had another name in Kafka, for rendering and planning.</summary>
    public static KafkaUser Rename(KafkaUser user, string name) =>
        name == user.UserName ? user : user with { Spec = user.Spec with { UserName = name } };

    /// <summary>Removes all suffixes, so that any two names that could collide have the same result.</summary>
    internal static string StemOf(string name) => Suffixes().Replace(name, "");

    private static string WithSuffix(KafkaUser user, string seed) =>
        $"{user.UserName}_{TextHash.Of(seed)[..(CertificateSuffixLength - 1)]}";

    private static string WithoutSuffix(string name) => Suffix().Replace(name, "");

    [GeneratedRegex(@"_(?:alt|[0-9a-f]{8})\z")]
    private static partial Regex Suffix();

    [GeneratedRegex(@"(?:_(?:alt|[0-9a-f]{8}))+\z", RegexOptions.RightToLeft)]
    private static partial Regex Suffixes();
}
