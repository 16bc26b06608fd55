using System.Security.Cryptography.X509Certificates;

namespace GitOpsKafka.Core.Certificates;

/// <summary>Builds the subject names of certificates. Pure.</summary>
internal static class DistinguishedNames
{
    /// <summary>The maximum length of a common name (ub-common-name in RFC 5280).</summary>
    public const int MaxCommonNameLength = 64;

    /// <exception cref="ArgumentException">The name is empty or longer than 64 characters.</exception>
    public static X500DistinguishedName FromCommonName(string commonName)
    {
        if (commonName.Length is 0 or > MaxCommonNameLength)
            throw new ArgumentException(
                $"A common name must have 1 to {MaxCommonNameLength} characters, but \"{commonName}\" has "
                    + $"{commonName.Length}.",
                nameof(commonName)
            );
        var name = new X500DistinguishedNameBuilder();
        name.AddCommonName(commonName);
        return name.Build();
    }

    /// <summary>
    /// Returns the name with its suffix. A name that is too long is truncated and gets a hash of the full name.
    /// </summary>
    public static string Shorten(string name, string suffix = "")
    {
        if (name.Length + suffix.Length <= MaxCommonNameLength)
            return name + suffix;
        var hash = TextHash.Of(name)[..8];
        return $"{name[..(MaxCommonNameLength - suffix.Length - hash.Length - 1)]}-{hash}{suffix}";
    }
}
