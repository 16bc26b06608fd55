using System.Security.Cryptography;
using System.Xml.Linq;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.AspNetCore.DataProtection.AuthenticatedEncryption.ConfigurationModel;
using Microsoft.AspNetCore.DataProtection.Repositories;

namespace GitOpsKafka.Ui.Login;

/// <summary>
/// Gives ASP.NET Core Data Protection one key that is derived from the session key. Every replica then accepts the
/// cookies of the others, also after a restart, without shared storage. Immutable. Source:
/// https://learn.microsoft.com/aspnet/core/security/data-protection/implementation/key-storage-format.
/// </summary>
internal sealed class SessionKeyRing(string sessionKey) : IXmlRepository
{
    private const int MasterKeyBytes = 64;

    private static readonly Guid KeyId = new("6b1f0c52-4d0e-4b7a-9a53-0f6c1f6e7c11");

    public IReadOnlyCollection<XElement> GetAllElements()
    {
        var masterKey = HKDF.DeriveKey(
            HashAlgorithmName.SHA256,
            Encoding.UTF8.GetBytes(sessionKey),
            MasterKeyBytes,
            info: "gitopskafka console session"u8.ToArray()
        );
        using var secret = new Secret(masterKey);
        var descriptor = new AuthenticatedEncryptorDescriptor(
            new AuthenticatedEncryptorConfiguration(),
            secret
        ).ExportToXml();
        return
        [
            new XElement(
                "key",
                new XAttribute("id", KeyId),
                new XAttribute("version", 1),
                new XElement("creationDate", DateTimeOffset.UnixEpoch),
                new XElement("activationDate", DateTimeOffset.UnixEpoch),
                new XElement("expirationDate", DateTimeOffset.UnixEpoch.AddYears(1000)),
                new XElement(
                    "descriptor",
                    new XAttribute("deserializerType", descriptor.DeserializerType.AssemblyQualifiedName!),
                    descriptor.SerializedDescriptorElement
                )
            ),
        ];
    }

    public void StoreElement(XElement element, string friendlyName) =>
        throw new NotSupportedException("the console does not generate keys");
}
